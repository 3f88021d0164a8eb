<?xml version="1.0" encoding="UTF-8"?>
<assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p2" identifier="item" title="Igneous" adaptive="false" timeDependent="false">
  <responseDeclaration identifier="RESPONSE" cardinality="multiple" baseType="identifier">
    <correctResponse><value>Basalt</value><value>Granite</value></correctResponse>
    <mapping lowerBound="0" defaultValue="-2"><mapEntry mapKey="Basalt" mappedValue="3"/><mapEntry mapKey="Granite" mappedValue="1"/></mapping>
  </responseDeclaration>
  <outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"/>
  <outcomeDeclaration identifier="FEEDBACK" cardinality="single" baseType="identifier"/>
  <itemBody>
    <choiceInteraction responseIdentifier="RESPONSE" maxChoices="0"><prompt>Which are igneous?</prompt>
      <simpleChoice identifier="Basalt">Basalt</simpleChoice>
      <simpleChoice identifier="Chalk">Chalk</simpleChoice>
      <simpleChoice identifier="Granite">Granite</simpleChoice>
    </choiceInteraction>
  </itemBody>
  <responseProcessing template="http://www.imsglobal.org/question/qti_v2p2/rptemplates/map_response"/>
</assessmentItem>
