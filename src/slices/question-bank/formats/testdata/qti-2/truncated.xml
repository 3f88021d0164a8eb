<?xml version="1.0" encoding="UTF-8"?>
<assessmentItem identifier="cut" title="Cut off">
  <itemBody><p>Which
