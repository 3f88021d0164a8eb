<?xml version="1.0" encoding="UTF-8"?>
<quiz>
  <question type="category"><category><text>$course$/top/Water/Ebb//flow</text></category></question>
  <question type="multichoice">
    <name><text>Coast</text></name>
    <questiontext format="html"><text><![CDATA[<p>Where is the <b>sea</b>?</p><img src="@@PLUGINFILE@@/coast%20map.png" alt="A coast">]]></text><file name="coast map.png" path="/" encoding="base64">iVBORw0KGgoAAAANSUhEUgAAAMgAAABkAQMAAAD5SO1IAAAABlBMVEVGgsh4tFpVTJ8bAAAAI0lEQVR42u3JMQEAAAgDoDWwf1p910F4ScpsiTHGGGOMeTwHx7qxaa70o/UAAAAASUVORK5CYII=</file></questiontext>
    <defaultgrade>2</defaultgrade><penalty>0.3333333</penalty><hidden>0</hidden><single>true</single>
    <answer fraction="100"><text>West</text><feedback><text>It is blue.</text></feedback></answer>
    <answer fraction="-25"><text>East</text></answer>
    <correctfeedback><text>Well done.</text></correctfeedback>
    <hint><text>Look at the colors.</text></hint>
    <tags><tag><text>maps</text></tag></tags>
  </question>
  <question type="multichoice">
    <name><text>Code and table</text></name>
    <questiontext format="html"><text><![CDATA[<pre>if h &lt; 2:

    warn(a[[1]])</pre><table><tr><th>Port</th><th>\(h_0\)</th></tr><tr><td>Brest</td><td>1</td></tr></table><p>What is true?</p>]]></text></questiontext>
    <single>false</single>
    <answer fraction="50"><text>It warns</text></answer>
    <answer fraction="50"><text>It is low</text></answer>
    <answer fraction="-50"><text>It is high</text></answer>
  </question>
  <question type="truefalse">
    <name><text>Tides</text></name>
    <questiontext format="html"><text><![CDATA[The Moon causes tides.]]></text></questiontext>
    <answer fraction="0"><text>false</text><feedback><text>It does.</text></feedback></answer>
    <answer fraction="100"><text>true</text></answer>
  </question>
  <question type="shortanswer">
    <name><text>Salt</text></name>
    <questiontext format="html"><text><![CDATA[What is the formula of salt?]]></text></questiontext>
    <usecase>1</usecase>
    <answer fraction="100"><text>NaCl</text></answer>
    <answer fraction="0"><text>*</text><feedback><text>Sodium comes first.</text></feedback></answer>
  </question>
  <question type="numerical">
    <name><text>Fathom</text></name>
    <questiontext format="html"><text><![CDATA[How long is a fathom?]]></text></questiontext>
    <answer fraction="100"><text>1.83</text><tolerance>0.01</tolerance></answer>
    <units><unit><multiplier>1</multiplier><unit_name>m</unit_name></unit><unit><multiplier>100</multiplier><unit_name>cm</unit_name></unit></units>
    <unitgradingtype>1</unitgradingtype><unitpenalty>0.2</unitpenalty>
  </question>
  <question type="calculated">
    <name><text>Pond</text></name>
    <questiontext format="html"><text><![CDATA[A round pond is {={r}*2} m wide and {d} m deep. What is its volume?]]></text></questiontext>
    <answer fraction="100"><text>pi()*pow({r},2)*{d}</text><tolerance>0.01</tolerance><tolerancetype>1</tolerancetype></answer>
    <dataset_definitions>
    <dataset_definition><name><text>r</text></name><dataset_items>
      <dataset_item><number>1</number><value>2</value></dataset_item>
      <dataset_item><number>2</number><value>3</value></dataset_item>
    </dataset_items></dataset_definition>
    <dataset_definition><name><text>d</text></name><dataset_items>
      <dataset_item><number>1</number><value>1.5</value></dataset_item>
      <dataset_item><number>2</number><value>2.5</value></dataset_item>
    </dataset_items></dataset_definition>
    </dataset_definitions>
  </question>
  <question type="matching">
    <name><text>States</text></name>
    <questiontext format="html"><text><![CDATA[Match the states.]]></text></questiontext>
    <subquestion><text>Ice</text><answer><text>solid</text></answer></subquestion>
    <subquestion><text>Steam</text><answer><text>gas</text></answer></subquestion>
    <subquestion><text></text><answer><text>liquid</text></answer></subquestion>
  </question>
  <question type="ordering">
    <name><text>Cycle</text></name>
    <questiontext format="html"><text><![CDATA[Start at the sea.]]></text></questiontext>
    <gradingtype>ABSOLUTE_POSITION</gradingtype>
    <answer fraction="1"><text>Vapor</text></answer>
    <answer fraction="2"><text>Cloud</text></answer>
    <answer fraction="3"><text>Rain</text></answer>
  </question>
  <question type="cloze">
    <name><text>Boiling</text></name>
    <questiontext format="html"><text><![CDATA[<p>{1:SA:=Water~%50%H2O#In words, please.} boils at {2:NM:=100:0.5} °C and becomes {:MCS:ice~=steam}.</p>]]></text></questiontext>
  </question>
  <question type="gapselect">
    <name><text>Missing words</text></name>
    <questiontext format="html"><text><![CDATA[Ice [[2]] and stone [[1]].]]></text></questiontext>
    <selectoption><text>sinks</text><group>1</group></selectoption>
    <selectoption><text>floats</text><group>1</group></selectoption>
  </question>
  <question type="ddwtos">
    <name><text>Dragged words</text></name>
    <questiontext format="html"><text><![CDATA[Ice [[2]] and stone [[1]].]]></text></questiontext>
    <dragbox><text>stays</text><group>1</group></dragbox>
    <dragbox><text>melts</text><group>1</group></dragbox>
  </question>
  <question type="essay">
    <name><text>Currents</text></name>
    <questiontext format="html"><text><![CDATA[Explain the Gulf Stream.]]></text></questiontext>
    <maxwordlimit>300</maxwordlimit>
    <graderinfo><text>Wind and salt.</text></graderinfo>
  </question>
  <question type="essay">
    <name><text>Field notes</text></name>
    <questiontext format="html"><text><![CDATA[Upload your notes.]]></text></questiontext>
    <responseformat>noinline</responseformat><attachments>2</attachments><filetypeslist>.pdf</filetypeslist>
  </question>
  <question type="truefalse">
    <name><text>Unknown parts</text></name>
    <questiontext format="html"><text><![CDATA[Is this a wave?<video src="wave.mp4"></video><script>alert(1)</script><i hidden>Yes</i><img src="https://example.org/w.png">]]></text></questiontext>
    <answer fraction="100"><text>true</text></answer>
    <answer fraction="0"><text>false</text></answer>
    <penalty>0.5</penalty><plugin_timer>30</plugin_timer>
  </question>
  <question type="cloze">
    <name><text>Broken gap</text></name>
    <questiontext format="html"><text><![CDATA[Snow is {1:SHORTANSWER=white}.]]></text></questiontext>
  </question>
  <question type="description">
    <name><text>Introduction</text></name>
    <questiontext format="html"><text><![CDATA[About water.]]></text></questiontext>
  </question>
  <question type="ddmarker">
    <name><text>Markers</text></name>
    <questiontext format="html"><text><![CDATA[Drag the markers.]]></text></questiontext>
  </question>
</quiz>
