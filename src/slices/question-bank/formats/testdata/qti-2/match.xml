<?xml version="1.0" encoding="UTF-8"?>
<assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p2" identifier="item" title="Uneven pairs" adaptive="false" timeDependent="false">
  <responseDeclaration identifier="RESPONSE" cardinality="multiple" baseType="directedPair">
    <correctResponse><value>Shale Slate</value><value>Limestone Marble</value></correctResponse>
    <mapping defaultValue="0"><mapEntry mapKey="Shale Slate" mappedValue="3"/><mapEntry mapKey="Limestone Marble" mappedValue="1"/></mapping>
  </responseDeclaration>
  <outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"/>
  <outcomeDeclaration identifier="FEEDBACK" cardinality="single" baseType="identifier"/>
  <itemBody>
    <matchInteraction responseIdentifier="RESPONSE" maxAssociations="2"><prompt>What do they become?</prompt><simpleMatchSet>
      <simpleAssociableChoice identifier="Shale" matchMax="1">Shale</simpleAssociableChoice>
      <simpleAssociableChoice identifier="Limestone" matchMax="1">Limestone</simpleAssociableChoice>
    </simpleMatchSet><simpleMatchSet>
      <simpleAssociableChoice identifier="Marble" matchMax="1">Marble</simpleAssociableChoice>
      <simpleAssociableChoice identifier="Slate" matchMax="1">Slate</simpleAssociableChoice>
    </simpleMatchSet></matchInteraction>
  </itemBody>
  <responseProcessing template="http://www.imsglobal.org/question/qti_v2p2/rptemplates/map_response"/>
</assessmentItem>
