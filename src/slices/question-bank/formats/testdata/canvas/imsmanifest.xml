<?xml version="1.0" encoding="UTF-8"?>
<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="m">
  <organizations/>
  <resources>
    <resource identifier="r0" type="imsqti_xmlv1p2" href="quiz/weather.xml"/>
    <resource identifier="r1" type="imsqti_xmlv1p2" href="quiz/lost.xml"/>
  </resources>
</manifest>
