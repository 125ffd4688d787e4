<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="faultline" tests="1" failures="0" errors="0" time="9.000">
<testsuite name="Tiny" timestamp="2026-12-25T21:05:53.275Z" skipped="0" tests="1" failures="0" errors="0" time="9.000">
<properties>
<property name="Verdict" value="PASSED"/>
</properties>
<testcase classname="faultline.Tiny" name="lost_writes == 0" time="9.000"></testcase>
</testsuite>
</testsuites>
