package dchat;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import dchat.http.api.Api;
import dchat.http.endpoint.Endpoint;
import dchat.raft.RaftActor;
import dchat.service.OutboundProxy;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Holds the layers of the code, which docs/develop/architecture.md describes. */
@AnalyzeClasses(packages = "dchat", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("gate")
class ArchitectureTest {

  /** Highest first. A package may only use those below it. */
  private static final List<String> LAYERS =
      List.of(
          "dchat.node",
          "dchat.node.setup",
          "dchat.node.restore",
          "dchat.node.recover",
          "dchat.node.remove",
          "dchat.node.inspect",
          "dchat.node.kubernetes",
          "dchat.node.join",
          "dchat.node.config",
          "dchat.export",
          "dchat.mail",
          "dchat.webhook",
          "dchat.push",
          "dchat.sso",
          "dchat.acme",
          "dchat.http",
          "dchat.http.web",
          "dchat.http.events",
          "dchat.http.endpoint.cluster",
          "dchat.http.endpoint.imports",
          "dchat.http.endpoint.retention",
          "dchat.http.endpoint.file",
          "dchat.http.endpoint.conversation",
          "dchat.http.endpoint.account",
          "dchat.http.endpoint.moderation",
          "dchat.http.endpoint",
          "dchat.http.api",
          "dchat.http.message",
          "dchat.health",
          "dchat.service",
          "dchat.presence",
          "dchat.verification",
          "dchat.lifecycle",
          "dchat.chat.search",
          "dchat.chat",
          "dchat.chat.command",
          "dchat.raft",
          "dchat.raft.log",
          "dchat.raft.cluster",
          "dchat.storage.journal",
          "dchat.storage",
          "dchat.tls",
          "dchat.manual",
          "dchat.audit",
          "dchat.slack",
          "dchat.backup",
          "dchat.net",
          "dchat.preview",
          "dchat.io",
          "dchat.time");

  /** The state machine and its features are one layer, because they share each transaction. */
  static final List<String> CHAT =
      List.of(
          "dchat.chat",
          "dchat.chat.account",
          "dchat.chat.conversation",
          "dchat.chat.event",
          "dchat.chat.file",
          "dchat.chat.health",
          "dchat.chat.imports",
          "dchat.chat.legacy",
          "dchat.chat.mail",
          "dchat.chat.message",
          "dchat.chat.moderation",
          "dchat.chat.attention",
          "dchat.chat.thread",
          "dchat.chat.paging",
          "dchat.chat.push",
          "dchat.chat.retention",
          "dchat.chat.snapshot",
          "dchat.chat.webhook");

  @ArchTest static final ArchTests walls_inside_the_chat = ArchTests.in(ChatWalls.class);

  @ArchTest
  static void each_package_uses_only_those_below_it(JavaClasses classes) {
    for (int i = 1; i < LAYERS.size(); i++) {
      noClasses()
          .that(inLayers(LAYERS.subList(i, i + 1)))
          .should()
          .dependOnClassesThat(inLayers(LAYERS.subList(0, i)))
          .check(classes);
    }
  }

  @ArchTest
  static final ArchRule consensus_knows_nothing_of_chat_or_http =
      noClasses()
          .that()
          .resideInAPackage("dchat.raft..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                  "dchat.chat..", "dchat.http..", "dchat.node..", "org.apache.pekko.http.."));

  @ArchTest
  static final ArchRule only_the_service_and_the_start_of_a_node_send_messages_to_consensus =
      noClasses()
          .that()
          .resideOutsideOfPackages("dchat.raft..", "dchat.node")
          .and()
          .haveNameNotMatching("dchat\\.service\\.(Consensus|ClusterAdmin|RaftClient)")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(RaftActor.Command.class);

  /** Java's proxy properties would otherwise catch traffic inside the cluster. */
  @ArchTest
  static final ArchRule connections_are_direct_unless_they_use_the_outbound_proxy =
      noClasses()
          .that()
          .doNotBelongToAnyOf(OutboundProxy.class)
          .should(
              ArchConditions.callMethod(HttpClient.class, "newBuilder")
                  .and(
                      ArchConditions.never(
                          ArchConditions.accessField(HttpClient.Builder.class, "NO_PROXY"))))
          .orShould()
          .callMethod(HttpClient.class, "newHttpClient")
          .orShould()
          .callConstructor(Socket.class);

  /** Posting, probes, uploads and streams. */
  private static final String ASYNCHRONOUS =
      "ChatEndpoint|HookDeliveries|HealthEndpoints|FileEndpoints|Upload|EventsEndpoint|Posting";

  /** {@code Lookups} and {@code MemberReports} provide futures that handlers await. */
  @ArchTest
  static final ArchRule handlers_do_not_chain_futures =
      noClasses()
          .that(resideInAPackage("dchat.http.endpoint..").or(assignableTo(Endpoint.class)))
          .and()
          .haveNameNotMatching(anyOf(ASYNCHRONOUS + "|Lookups|MemberReports"))
          .should()
          .accessTargetWhere(
              targetOwner(assignableTo(CompletionStage.class))
                  .and(target(nameMatching("(then|handle|when|exceptionally).*"))));

  @ArchTest
  static final ArchRule handlers_run_on_virtual_threads =
      noClasses()
          .that()
          .haveNameNotMatching(anyOf(ASYNCHRONOUS + "|Api|Endpoint"))
          .should()
          .accessTargetWhere(
              targetOwner(assignableTo(Api.class))
                  .and(target(nameMatching("anyone|reader|asReader|member|withoutRouter"))));

  /** Artery's internals are private only to Scala, and share a package with its public events. */
  private static final Pattern PEKKO_INTERNALS =
      Pattern.compile("org/apache/pekko/(\\w+/)*(impl/|internal/|artery/(?!\\w+Event)[A-Z])");

  /** Reads the class files, because ArchUnit doesn't see the types in a switch's patterns. */
  @ArchTest
  static void only_these_classes_use_the_internals_of_pekko(JavaClasses classes)
      throws IOException {
    Set<String> users = new TreeSet<>();
    for (JavaClass type : classes) {
      try (var file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
        if (PEKKO_INTERNALS.matcher(new String(file.readAllBytes(), ISO_8859_1)).find()) {
          users.add(type.getName().split("\\$")[0]);
        }
      }
    }
    assertThat(users)
        .containsExactlyInAnyOrder(
            "dchat.http.HttpListener",
            "dchat.http.api.TargetClient",
            "dchat.node.PeerListener",
            "dchat.raft.OutboundStreams",
            "dchat.raft.Quarantines",
            "dchat.webhook.ProgramClient");
  }

  /** Returns a pattern for the classes with these simple names, and their nested classes. */
  private static String anyOf(String names) {
    return ".*\\.(" + names + ")(\\$.*)?";
  }

  @ArchTest
  static final ArchRule services_know_no_protocol =
      noClasses()
          .that()
          .resideInAPackage("dchat.service")
          .should()
          .dependOnClassesThat(resideInAPackage("org.apache.pekko.http.."));

  @ArchTest
  static final ArchRule of_the_start_of_a_node_only_one_class_knows_endpoints =
      noClasses()
          .that()
          .resideInAPackage("dchat.node..")
          .and()
          .doNotHaveFullyQualifiedName("dchat.node.Integrations")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                  "dchat.http.events",
                  "dchat.http.endpoint..",
                  "dchat.http.web",
                  "dchat.http.message",
                  "dchat.webhook",
                  "dchat.push"));

  @ArchTest
  static final ArchRule storage_knows_no_other_package_and_no_actors =
      noClasses()
          .that()
          .resideInAPackage("dchat.storage")
          .should()
          .dependOnClassesThat(
              resideInAPackage("dchat..")
                  .and(not(resideInAnyPackage("dchat.storage..", "dchat.io"))))
          .orShould()
          .dependOnClassesThat(resideInAPackage("org.apache.pekko.."));

  @ArchTest
  static final ArchRule keys_know_no_other_package_and_no_actors =
      noClasses()
          .that()
          .resideInAPackage("dchat.tls..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("dchat..").and(not(resideInAPackage("dchat.tls.."))))
          .orShould()
          .dependOnClassesThat(resideInAPackage("org.apache.pekko.."));

  @ArchTest
  static final ArchRule chat_knows_no_http =
      noClasses()
          .that()
          .resideInAPackage("dchat.chat..")
          .should()
          .dependOnClassesThat(resideInAPackage("org.apache.pekko.http.."));

  @ArchTest
  static final ArchRule consensus_and_front_ends_leave_sql_to_others =
      noClasses()
          .that()
          .resideInAnyPackage(
              "dchat.raft..", "dchat.http..", "dchat.webhook", "dchat.push", "dchat.service")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                  "java.sql..", "javax.sql..", "org.jdbi..", "com.zaxxer..", "org.flywaydb.."));

  @ArchTest
  static final ArchRule of_start_up_only_what_is_kept_beside_the_journal_uses_sql =
      noClasses()
          .that()
          .resideInAPackage("dchat.node..")
          .and()
          .doNotHaveSimpleName("InitialMembers")
          .and()
          .doNotHaveSimpleName("JoinRecord")
          .and()
          .doNotHaveSimpleName("RestoreRecord")
          .and()
          .doNotHaveSimpleName("DiskId")
          .should()
          .dependOnClassesThat(resideInAnyPackage("javax.sql..", "org.jdbi.."));

  @ArchTest
  static final ArchRule one_class_knows_how_measurements_are_published =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName("dchat.node.NodeMetrics")
          .should()
          .dependOnClassesThat(resideInAnyPackage("io.micrometer..", "io.prometheus.."));

  @ArchTest
  static final ArchRule what_the_client_compiles_too_needs_only_jackson =
      classes()
          .that()
          .resideInAnyPackage(
              "dchat.manual",
              "dchat.audit",
              "dchat.slack",
              "dchat.backup",
              "dchat.net",
              "dchat.preview",
              "dchat.io",
              "dchat.time")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "dchat.manual",
              "dchat.audit",
              "dchat.slack",
              "dchat.backup",
              "dchat.net",
              "dchat.preview",
              "dchat.io",
              "dchat.time",
              "java..",
              "com.fasterxml.jackson..");

  @ArchTest
  static final ArchRule a_node_without_a_provider_loads_no_library_for_it =
      noClasses()
          .that()
          .haveNameNotMatching(
              "dchat\\.sso\\.(OpenIdProvider|Discovery|TokenEndpoint|IdTokens|ProviderHttp).*")
          .should()
          .dependOnClassesThat(resideInAPackage("com.nimbusds.."));

  @ArchTest
  static final ArchRule the_server_knows_no_client =
      noClasses().should().dependOnClassesThat(resideInAPackage("dchat.client.."));

  @ArchTest
  static final ArchRule every_class_is_in_a_layer = classes().should(be(inLayers(LAYERS)));

  private static DescribedPredicate<JavaClass> inLayers(List<String> layers) {
    return resideInAnyPackage(
        layers.stream()
            .flatMap(layer -> layer.equals("dchat.chat") ? CHAT.stream() : Stream.of(layer))
            .toArray(String[]::new));
  }
}
