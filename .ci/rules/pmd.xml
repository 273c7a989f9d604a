<?xml version="1.0" encoding="UTF-8"?>
<ruleset name="DChat" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0">
  <description>
    Rules that find faults. The formatter decides the layout. PMD runs without the compiled classes, so a rule
    belongs here only if it is right without knowing the project's types.
  </description>

  <!-- Code that does nothing. -->
  <rule ref="category/java/bestpractices.xml/UnusedPrivateField" />
  <rule ref="category/java/bestpractices.xml/UnusedLocalVariable" />
  <rule ref="category/java/bestpractices.xml/UnusedFormalParameter" />
  <rule name="UnusedPrivateMethod" language="java" class="net.sourceforge.pmd.lang.rule.xpath.XPathRule"
        message="Nothing calls this private method. Delete it.">
    <properties>
      <property name="xpath">
        <value>
          //MethodDeclaration[@Visibility = 'private'][not(ModifierList/Annotation)]
            [not(@Name = (//MethodCall/@MethodName, //MethodReference/@MethodName, //StringLiteral/@ConstValue))]
        </value>
      </property>
    </properties>
  </rule>
  <rule ref="category/java/errorprone.xml/IdempotentOperations" />
  <rule ref="category/java/errorprone.xml/UnconditionalIfStatement" />
  <rule ref="category/java/errorprone.xml/UselessPureMethodCall" />

  <!-- Failures that get lost. -->
  <rule ref="category/java/errorprone.xml/EmptyCatchBlock">
    <properties>
      <property name="allowCommentedBlocks" value="true" />
    </properties>
  </rule>
  <rule ref="category/java/errorprone.xml/ReturnFromFinallyBlock" />
  <rule ref="category/java/errorprone.xml/DoNotThrowExceptionInFinally" />
  <rule ref="category/java/errorprone.xml/CheckSkipResult" />

  <!-- Wrong results. -->
  <rule ref="category/java/errorprone.xml/BrokenNullCheck" />
  <rule ref="category/java/errorprone.xml/MisplacedNullCheck" />
  <rule ref="category/java/errorprone.xml/ComparisonWithNaN" />
  <rule ref="category/java/errorprone.xml/EqualsNull" />
  <rule ref="category/java/errorprone.xml/UseEqualsToCompareStrings" />
  <rule ref="category/java/errorprone.xml/OverrideBothEqualsAndHashcode" />
  <rule ref="category/java/errorprone.xml/ImplicitSwitchFallThrough" />
  <rule ref="category/java/errorprone.xml/JumbledIncrementer" />
  <rule ref="category/java/errorprone.xml/AvoidUsingOctalValues" />
  <rule ref="category/java/errorprone.xml/DontUseFloatTypeForLoopIndices" />

  <!-- Results that depend on the machine, so that replicas could differ. -->
  <rule ref="category/java/errorprone.xml/UseLocaleWithCaseConversions" />
  <rule ref="category/java/errorprone.xml/SimpleDateFormatNeedsLocale" />

  <!-- Threads. -->
  <rule ref="category/java/multithreading.xml/DoubleCheckedLocking" />
  <rule ref="category/java/multithreading.xml/DontCallThreadRun" />
  <rule ref="category/java/multithreading.xml/UnsynchronizedStaticFormatter" />

  <!-- The project's own rules. JUnit sets static fields with an annotation, such as @TempDir. -->
  <rule name="StaticMutableState" language="java" class="net.sourceforge.pmd.lang.rule.xpath.XPathRule"
        message="A static field is shared by all nodes and tests in a process. Make it a constant or an instance field.">
    <properties>
      <property name="xpath">
        <value>
          //FieldDeclaration[pmd-java:modifiers() = 'static'][not(ModifierList/Annotation)]
            [not(pmd-java:modifiers() = 'final') or VariableDeclarator/ConstructorCall/ClassType[matches(@SimpleName,
              '^(Atomic.*|.*(List|Map|Set|Queue|Deque)|StringBuilder|LongAdder)$')]]
        </value>
      </property>
    </properties>
  </rule>
  <rule name="SleepInTest" language="java" class="net.sourceforge.pmd.lang.rule.xpath.XPathRule"
        message="A test must not sleep. Wait for a condition with Await.until.">
    <properties>
      <property name="xpath">
        <value>
          //MethodDeclaration[ModifierList/Annotation[@SimpleName = ('Test', 'ParameterizedTest', 'RepeatedTest')]]
            //MethodCall[@MethodName = 'sleep']
        </value>
      </property>
    </properties>
  </rule>
  <rule name="AssertionWithoutCheck" language="java" class="net.sourceforge.pmd.lang.rule.xpath.XPathRule"
        message="This assertThat checks nothing. Add what is expected.">
    <properties>
      <property name="xpath">
        <value>
          //ExpressionStatement/MethodCall[@MethodName = 'assertThat'
            or @MethodName = 'as' and MethodCall[@MethodName = 'assertThat']]
        </value>
      </property>
    </properties>
  </rule>
</ruleset>
