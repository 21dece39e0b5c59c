<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
        "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!--
  The size budget and a few forbidden things. Layout is Spotless's business, bug patterns are Error Prone's, import
  rules between packages and fields per type are ArchitectureTest's.
  A limit here is where the build breaks; what to aim for is about half of it.
-->
<module name="Checker">
  <property name="severity" value="error"/>

  <module name="RegexpMultiline">
    <property name="fileExtensions" value="java"/>
    <property name="format" value="^(?:package|import) .*+\n(?:(?!import ).*+\n){501}"/>
    <property name="message" value="More than 500 lines after the imports: split the file by responsibility."/>
  </module>
  <module name="LineLength">
    <property name="fileExtensions" value="java"/>
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(package|import) "/>
  </module>

  <!-- Javadoc is for readers of the main code: the name of a test says what it shows. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="MissingJavadocType"/>
    <property name="files" value="[/\\]src[/\\]test[/\\]"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="noSleepInTests"/>
    <property name="files" value="[/\\]src[/\\]main[/\\]"/>
  </module>
  <!-- bench and api-server have a command line, which prints. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="noPrinting"/>
    <property name="files" value="[/\\]src[/\\]test[/\\]|[/\\](bench|server|cli)[/\\]src[/\\]main[/\\]"/>
  </module>

  <module name="SuppressionSingleFilter">
    <property name="id" value="noSkipInUnitTests"/>
    <property name="files" value="(?&lt;!Test)\.java$"/>
  </module>
  <module name="TreeWalker">
    <module name="RegexpSinglelineJava">
      <property name="id" value="noSkipInUnitTests"/>
      <property name="format" value="^import .*\.(Assumptions|Disabled|TestAbortedException|api\.condition)\b"/>
      <property name="message" value="A *Test needs only a JDK and is never skipped: move this test to an *IT."/>
    </module>
    <module name="MethodLength">
      <property name="max" value="70"/>
    </module>
    <module name="CyclomaticComplexity">
      <property name="max" value="12"/>
    </module>
    <!-- An overriding method cannot choose. -->
    <module name="ParameterNumber">
      <property name="max" value="7"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="MethodCount">
      <property name="maxTotal" value="40"/>
    </module>

    <!-- Checkstyle counts the outermost as 0: two levels pass, the third breaks the build. -->
    <module name="NestedIfDepth">
      <property name="max" value="1"/>
    </module>
    <module name="NestedForDepth">
      <property name="max" value="1"/>
    </module>
    <module name="NestedTryDepth">
      <property name="max" value="1"/>
    </module>

    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <!-- These endings say nothing: name a type after what it is or does. -->
    <module name="TypeName">
      <property name="format" value="^(?!.*(Util|Utils|Helper|Manager|Impl)$)[A-Z][a-zA-Z0-9]*$"/>
    </module>

    <!-- A test that sleeps is slow when it passes and flaky when it does not: wait for a condition. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="noSleepInTests"/>
      <property name="format" value="\bThread\.sleep\b|\b(NANO|MICRO|MILLI)?SECONDS\.sleep\b|\bTimeUnit\.\w+\.sleep\b"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="No real sleeps in tests: wait for a condition, or own the clock."/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="noPrinting"/>
      <property name="format" value="\bSystem\.(out|err)\b|\.printStackTrace\(\)"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="A library does not print: log, or throw."/>
    </module>
  </module>
</module>
