<?xml version="1.0" encoding="UTF-8"?>
<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="m">
  <organizations/>
  <resources>
    <resource identifier="r0" type="imsqti_item_xmlv2p2" href="custom.xml"/>
    <resource identifier="r1" type="imsqti_item_xmlv2p2" href="drawing.xml"/>
    <resource identifier="r2" type="imsqti_item_xmlv2p2" href="match.xml"/>
    <resource identifier="r3" type="imsqti_item_xmlv2p2" href="multiple.xml"/>
    <resource identifier="r4" type="imsqti_item_xmlv2p2" href="point.xml"/>
    <resource identifier="r5" type="imsqti_item_xmlv2p2" href="text.xml"/>
    <resource identifier="r6" type="imsqti_item_xmlv2p2" href="truncated.xml"/>
    <resource identifier="r7" type="imsqti_item_xmlv2p2" href="words.xml"/>
  </resources>
</manifest>
