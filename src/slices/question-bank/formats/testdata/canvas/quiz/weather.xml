<?xml version="1.0" encoding="UTF-8"?>
<questestinterop xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2"><assessment ident="w" title="Weather"><section ident="root_section">
<selection_ordering><selection><selection_number>5</selection_number></selection></selection_ordering>
<item ident="multiple_choice" title="Breeze">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>multiple_choice_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">&lt;p>Where does the wind come from if &lt;img class="equation_image" data-equation-content="T_l \gt T_s">?&lt;/p>&lt;img src="$IMS-CC-FILEBASE$/coast%20map.png?canvas_download=1" alt="A coast"></mattext></material>
    <response_lid ident="r" rcardinality="Single"><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">Land</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">Sea</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="Yes"><conditionvar><varequal respident="r">1</varequal></conditionvar><displayfeedback linkrefid="1_fb"/></respcondition>
    <respcondition continue="No"><conditionvar><varequal respident="r">2</varequal></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
  <itemfeedback ident="1_fb"><material><mattext texttype="text/plain">Only at night.</mattext></material></itemfeedback><itemfeedback ident="general_fb"><material><mattext texttype="text/plain">Warm air rises.</mattext></material></itemfeedback>
</item>
<item ident="true_false" title="Fog">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>true_false_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Fog is a cloud.</mattext></material>
    <response_lid ident="r" rcardinality="Single"><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">True</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">False</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="No"><conditionvar><varequal respident="r">1</varequal></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
</item>
<item ident="multiple_answers" title="Frozen">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>multiple_answers_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Which are frozen?</mattext></material>
    <response_lid ident="r" rcardinality="Multiple"><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">Hail</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">Dew</mattext></material></response_label>
      <response_label ident="3"><material><mattext texttype="text/plain">Snow</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="No"><conditionvar><and><varequal respident="r">1</varequal><not><varequal respident="r">2</varequal></not><varequal respident="r">3</varequal></and></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
</item>
<item ident="short_answer" title="Color">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>short_answer_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">What color is a rain cloud?</mattext></material>
    <response_str ident="r"><render_fib/></response_str>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="No"><conditionvar><varequal respident="r">gray</varequal><varequal respident="r">grey</varequal></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
</item>
<item ident="numerical" title="Pressure">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>numerical_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">What is normal pressure in hPa?</mattext></material>
    <response_str ident="r"><render_fib/></response_str>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="No"><conditionvar><or><varequal respident="r">1013</varequal><and><vargte respident="r">1012</vargte><varlte respident="r">1014</varlte></and></or></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
</item>
<item ident="matching" title="Instruments">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>matching_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">What do they measure?</mattext></material>
    <response_lid ident="a" rcardinality="Single"><material><mattext texttype="text/plain">Barometer</mattext></material><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">Wind</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">Pressure</mattext></material></response_label>
      <response_label ident="3"><material><mattext texttype="text/plain">Rain</mattext></material></response_label>
    </render_choice></response_lid>
    <response_lid ident="b" rcardinality="Single"><material><mattext texttype="text/plain">Anemometer</mattext></material><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">Wind</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">Pressure</mattext></material></response_label>
      <response_label ident="3"><material><mattext texttype="text/plain">Rain</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition><conditionvar><varequal respident="a">2</varequal></conditionvar><setvar action="Add" varname="SCORE">50</setvar></respcondition>
    <respcondition><conditionvar><varequal respident="b">1</varequal></conditionvar><setvar action="Add" varname="SCORE">50</setvar></respcondition>
  </resprocessing>
</item>
<item ident="fill_in_multiple_blanks" title="Storm">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>fill_in_multiple_blanks_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">First [x], then [y] [sic].</mattext></material>
    <response_lid ident="response_x" rcardinality="Single"><material><mattext texttype="text/plain">x</mattext></material><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">lightning</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">a flash</mattext></material></response_label>
    </render_choice></response_lid>
    <response_lid ident="response_y" rcardinality="Single"><material><mattext texttype="text/plain">y</mattext></material><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">thunder</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition><conditionvar><varequal respident="response_x">1</varequal></conditionvar><setvar action="Add" varname="SCORE">50</setvar></respcondition>
    <respcondition><conditionvar><varequal respident="response_y">1</varequal></conditionvar><setvar action="Add" varname="SCORE">50</setvar></respcondition>
  </resprocessing>
</item>
<item ident="multiple_dropdowns" title="Air">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>multiple_dropdowns_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Cold air [x].</mattext></material>
    <response_lid ident="response_x" rcardinality="Single"><material><mattext texttype="text/plain">x</mattext></material><render_choice>
      <response_label ident="1"><material><mattext texttype="text/plain">rises</mattext></material></response_label>
      <response_label ident="2"><material><mattext texttype="text/plain">sinks</mattext></material></response_label>
    </render_choice></response_lid>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
    <respcondition continue="No"><conditionvar><varequal respident="response_x">2</varequal></conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
  </resprocessing>
</item>
<item ident="calculated" title="Distance">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>calculated_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Thunder takes [t] s. How many km is that?</mattext></material>
    <response_str ident="r"><render_fib/></response_str>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
  </resprocessing>
  <itemproc_extension><calculated><answer_tolerance>5%</answer_tolerance><formulas decimal_places="1"><formula>t/3</formula></formulas><var_sets><var_set><var name="t">4</var><answer>1.3</answer></var_set><var_set><var name="t">9</var><answer>3.0</answer></var_set></var_sets></calculated></itemproc_extension>
</item>
<item ident="hot_spot" title="Land">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>hot_spot_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Point at the land.</mattext></material>
    <response_xy ident="r"><render_hotspot><material><matimage uri="$IMS-CC-FILEBASE$/coast%20map.png"/></material><response_label ident="1" rarea="rectangle">0.5,0,1,1</response_label></render_hotspot></response_xy>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
  </resprocessing>
</item>
<item ident="essay" title="Climate">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>essay_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">How is climate different from weather?</mattext></material>
    <response_str ident="r"><render_fib/></response_str>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
  </resprocessing>
</item>
<item ident="file_upload" title="Diary">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>file_upload_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Upload your weather diary.</mattext></material>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
  </resprocessing>
</item>
<item ident="text_only" title="Break">
  <itemmetadata><qtimetadata>
    <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>text_only_question</fieldentry></qtimetadatafield>
    <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>2.0</fieldentry></qtimetadatafield>
  </qtimetadata></itemmetadata>
  <presentation>
    <material><mattext texttype="text/html">Take a break.</mattext></material>
  </presentation>
  <resprocessing>
    <outcomes><decvar minvalue="0" maxvalue="100"/></outcomes>
  </resprocessing>
</item>
</section></assessment></questestinterop>
