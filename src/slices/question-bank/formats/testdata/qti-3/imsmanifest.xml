<?xml version="1.0" encoding="UTF-8"?>
<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="m">
  <organizations/>
  <resources>
    <resource identifier="r0" type="imsqti_item_xmlv3p0" href="all.xml"/>
    <resource identifier="r1" type="imsqti_item_xmlv3p0" href="essay.xml"/>
    <resource identifier="r2" type="imsqti_item_xmlv3p0" href="inline.xml"/>
    <resource identifier="r3" type="imsqti_item_xmlv3p0" href="number.xml"/>
    <resource identifier="r4" type="imsqti_item_xmlv3p0" href="order.xml"/>
  </resources>
</manifest>
