<?xml version="1.0" encoding="UTF-8"?>
<assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p2" identifier="item" title="Sea" adaptive="false" timeDependent="false">
  <responseDeclaration identifier="RESPONSE" cardinality="single" baseType="point">
    <areaMapping defaultValue="0"><areaMapEntry shape="circle" coords="50,50,20" mappedValue="1"/></areaMapping>
  </responseDeclaration>
  <outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"/>
  <outcomeDeclaration identifier="FEEDBACK" cardinality="single" baseType="identifier"/>
  <itemBody>
    <selectPointInteraction responseIdentifier="RESPONSE" maxChoices="1"><prompt>Point at the middle of the sea.</prompt><object type="image/png" data="map.png" width="200" height="100">A coast</object></selectPointInteraction>
  </itemBody>
  <responseProcessing template="http://www.imsglobal.org/question/qti_v2p2/rptemplates/map_response_point"/>
</assessmentItem>
