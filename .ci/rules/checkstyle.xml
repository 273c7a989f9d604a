<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
  "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules that find mistakes. The formatter decides the layout. -->
<module name="Checker">
  <module name="TreeWalker">
    <module name="SuppressWithNearbyCommentFilter">
      <property name="commentFormat" value="checkstyle-ignore (\w+): \S" />
      <property name="idFormat" value="$1" />
      <property name="influenceFormat" value="1" />
    </module>
    <module name="SuppressWithNearbyCommentFilter">
      <property name="commentFormat" value="checkstyle-ignore (\w+): \S" />
      <property name="checkFormat" value="$1" />
      <property name="influenceFormat" value="1" />
    </module>

    <!-- Code that does nothing. -->
    <module name="UnusedLocalVariable">
      <property name="allowUnnamedVariables" value="true" />
      <property name="jdkVersion" value="25" />
    </module>
    <module name="EmptyStatement" />
    <module name="SimplifyBooleanExpression" />
    <!-- Checkstyle's attributes support substring(@text, 1), but not string(@text). -->
    <module name="MatchXpath">
      <property name="id" value="UnusedPrivate" />
      <property name="query" value="let $names := //*[self::IDENT or self::STRING_LITERAL] ! substring(@text, 1) return
        (//METHOD_DEF | //OBJBLOCK/VARIABLE_DEF)[MODIFIERS[LITERAL_PRIVATE and not(ANNOTATION)]]
        /IDENT[@text != 'serialVersionUID'][count(index-of($names, substring(@text, 1))) = 1]" />
      <message key="matchxpath.match" value="Nothing uses this private member. Delete it." />
    </module>
    <module name="MatchXpath">
      <property name="id" value="SelfAssignment" />
      <property name="query" value="//EXPR/ASSIGN[count(IDENT) = 2][count(distinct-values(IDENT ! substring(@text, 1))) = 1]" />
      <message key="matchxpath.match" value="This assigns a variable to itself." />
    </module>

    <!-- Failures that get lost. A comment in an empty catch block gives the reason. -->
    <module name="EmptyCatchBlock" />
    <module name="MatchXpath">
      <property name="id" value="JumpFromFinally" />
      <property name="query" value="//LITERAL_FINALLY//(LITERAL_RETURN | LITERAL_THROW)
        [ancestor::*[self::LITERAL_FINALLY or self::LAMBDA or self::METHOD_DEF][1][self::LITERAL_FINALLY]]" />
      <message key="matchxpath.match" value="Leaving a finally block like this discards the exception." />
    </module>
    <module name="MatchXpath">
      <property name="id" value="ExceptionNotThrown" />
      <property name="query" value="//SLIST/EXPR/LITERAL_NEW[IDENT[matches(@text, '(Exception|Error)$')]]" />
      <message key="matchxpath.match" value="This exception is created but not thrown." />
    </module>

    <!-- Wrong results. -->
    <module name="StringLiteralEquality" />
    <module name="EqualsHashCode" />
    <module name="CovariantEquals" />
    <module name="FallThrough" />
    <module name="IllegalTokenText">
      <property name="id" value="Octal" />
      <property name="tokens" value="NUM_INT, NUM_LONG" />
      <property name="format" value="^0[0-9]" />
      <property name="message" value="A leading zero makes this number octal." />
    </module>

    <!-- Results that depend on the machine, so that replicas could differ. -->
    <module name="MatchXpath">
      <property name="id" value="DefaultLocale" />
      <property name="query" value="//METHOD_CALL[DOT/*[last()][@text = ('toLowerCase', 'toUpperCase')]][not(ELIST/*)]" />
      <message key="matchxpath.match" value="The result depends on the locale. Pass Locale.ROOT." />
    </module>

    <!-- The project's own rules. JUnit sets static fields with an annotation, such as @TempDir. -->
    <module name="MatchXpath">
      <property name="id" value="StaticMutableState" />
      <property name="query" value="//VARIABLE_DEF[MODIFIERS[LITERAL_STATIC and not(ANNOTATION)]]
        [not(MODIFIERS/FINAL) or ASSIGN/EXPR/LITERAL_NEW[not(ARRAY_DECLARATOR)]/IDENT[matches(@text,
          '^(Atomic.*|.*(List|Map|Set|Queue|Deque)|StringBuilder|LongAdder|SimpleDateFormat)$')]]" />
      <message key="matchxpath.match"
               value="A static field is shared by all nodes and tests in a process. Make it a constant or an instance field." />
    </module>
    <module name="MatchXpath">
      <property name="id" value="SleepInTest" />
      <property name="query" value="//METHOD_DEF[MODIFIERS/ANNOTATION/IDENT[@text = ('Test', 'ParameterizedTest', 'RepeatedTest')]]
        //METHOD_CALL[(IDENT | DOT/*[last()])[@text = 'sleep']]" />
      <message key="matchxpath.match" value="A test must not sleep. Wait for a condition with Await.until." />
    </module>
    <module name="MatchXpath">
      <property name="id" value="EmptyAssertion" />
      <property name="query" value="//SLIST/EXPR/METHOD_CALL[IDENT[@text = 'assertThat']
        or DOT[*[last()][@text = 'as'] and METHOD_CALL/IDENT[@text = 'assertThat']]]" />
      <message key="matchxpath.match" value="This assertThat checks nothing. Add what is expected." />
    </module>
  </module>
</module>
