package dchat.client;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import java.util.List;

/** Checks the layers of the client. */
@AnalyzeClasses(packages = "dchat.client", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("gate")
class ArchitectureTest {
  private static final String API = "dchat.client.api";
  private static final String TUI = "dchat.client.tui";

  /** Highest first. A package may only use those below it. */
  private static final List<String> LAYERS =
      List.of(
          "dchat.client.cli",
          "dchat.client.bench",
          "dchat.client.demo",
          "dchat.client.importer",
          "dchat.client.mcp",
          "dchat.client.cli.messages",
          "dchat.client.cli.accounts",
          "dchat.client.cli.cluster",
          "dchat.client.cli.common",
          TUI,
          TUI + ".files",
          TUI + ".terminal",
          TUI + ".update",
          TUI + ".view",
          TUI + ".model",
          TUI + ".outbox",
          TUI + ".input",
          // Uses the emoji and the text splitter of the terminal client.
          "dchat.client.importer.exports",
          TUI + ".text",
          "dchat.client.text",
          "dchat.client.local",
          API + "..",
          "dchat.client.unicode");

  @ArchTest
  static void each_package_uses_only_those_below_it(JavaClasses classes) {
    for (int i = 1; i < LAYERS.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(LAYERS.get(i))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(LAYERS.subList(0, i).toArray(String[]::new))
          .check(classes);
    }
  }

  @ArchTest
  static final ArchRule EVERY_CLASS_IS_IN_A_LAYER =
      classes().should().resideInAnyPackage(LAYERS.toArray(String[]::new));

  @ArchTest
  static final ArchRule COMMANDS_USE_THE_TERMINAL_CLIENT_ONLY_TO_START_IT =
      noClasses()
          .that()
          .resideOutsideOfPackages(TUI + "..", "dchat.client.demo", "dchat.client.importer.exports")
          .and()
          .haveNameNotMatching("dchat.client.cli.(ChatCommand|TrainingRun).*")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(TUI + "..");

  @ArchTest
  static final ArchRule ONLY_THE_API_PACKAGES_BUILD_REQUESTS =
      noClasses()
          .that()
          .resideOutsideOfPackage("dchat.client.api..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("dchat.client.api.transport")
          .orShould()
          .callCodeUnitWhere(
              target(owner(type(Call.class))).and(target(nameMatching("get|of|<init>"))))
          .orShould()
          .callMethodWhere(
              target(owner(type(ClusterClient.class)))
                  .and(target(nameMatching("request|transport"))));

  @ArchTest
  static final ArchRule THE_TRANSPORT_KNOWS_NEITHER_THE_CLIENT_NOR_THE_FEATURES =
      noClasses()
          .that()
          .resideInAPackage(API + ".transport")
          .should()
          .dependOnClassesThat(
              resideInAPackage(API + "..")
                  .and(resideOutsideOfPackages(API + ".transport", API + ".common")));

  @ArchTest
  static final ArchRule THE_COMMON_VALUES_USE_NO_OTHER_PART_OF_THE_API =
      noClasses()
          .that()
          .resideInAPackage(API + ".common")
          .should()
          .dependOnClassesThat(
              resideInAPackage(API + "..").and(resideOutsideOfPackages(API + ".common")));

  @ArchTest
  static final ArchRule THE_CLIENT_KNOWS_ONLY_THE_HTTP_API =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("dchat.node..", "dchat.http..", "dchat.chat..", "dchat.raft..");

  @ArchTest
  static final ArchRule ONLY_ONE_CLASS_USES_THE_TERMINAL =
      noClasses()
          .that()
          .haveNameNotMatching(".*TerminalDevice.*")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.googlecode.lanterna.terminal..");

  @ArchTest
  static final ArchRule MODEL_UPDATE_AND_VIEW_USE_NO_CLOCK_AND_NO_THREADS =
      noClasses()
          .that()
          .resideInAnyPackage(
              TUI + ".model", TUI + ".outbox", TUI + ".input", TUI + ".update", TUI + ".view")
          .should()
          .callMethod(java.time.Instant.class, "now")
          .orShould()
          .callMethod(java.util.UUID.class, "randomUUID")
          .orShould()
          .dependOnClassesThat()
          .haveNameMatching("java.lang.Thread|java.util.concurrent.*Executor.*|java.io.*Stream");
}
