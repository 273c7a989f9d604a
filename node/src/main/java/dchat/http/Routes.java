package dchat.http;

import static org.apache.pekko.http.javadsl.server.Directives.concat;

import dchat.http.api.Context;
import dchat.http.endpoint.account.AccountEndpoints;
import dchat.http.endpoint.account.BotEndpoint;
import dchat.http.endpoint.account.DeviceCodeEndpoints;
import dchat.http.endpoint.account.GroupEndpoints;
import dchat.http.endpoint.account.InvitationEndpoints;
import dchat.http.endpoint.account.LimitEndpoints;
import dchat.http.endpoint.account.OffboardingEndpoints;
import dchat.http.endpoint.account.OwnerRecoveryEndpoint;
import dchat.http.endpoint.account.PersonEndpoints;
import dchat.http.endpoint.account.PortraitEndpoints;
import dchat.http.endpoint.account.QuietHoursEndpoints;
import dchat.http.endpoint.account.SessionEndpoints;
import dchat.http.endpoint.account.StatusEndpoints;
import dchat.http.endpoint.account.TwoFactorEndpoints;
import dchat.http.endpoint.cluster.AddressEndpoint;
import dchat.http.endpoint.cluster.BackupEndpoint;
import dchat.http.endpoint.cluster.ClusterEndpoints;
import dchat.http.endpoint.cluster.HealthEndpoints;
import dchat.http.endpoint.cluster.MembershipEndpoints;
import dchat.http.endpoint.cluster.MetricsEndpoint;
import dchat.http.endpoint.cluster.RecoveryEndpoint;
import dchat.http.endpoint.cluster.TrustEndpoint;
import dchat.http.endpoint.cluster.WatchEndpoints;
import dchat.http.endpoint.conversation.ActivityEndpoints;
import dchat.http.endpoint.conversation.AudienceEndpoint;
import dchat.http.endpoint.conversation.ChatEndpoint;
import dchat.http.endpoint.conversation.ConversationEndpoints;
import dchat.http.endpoint.conversation.MessagesEndpoint;
import dchat.http.endpoint.conversation.PageEndpoints;
import dchat.http.endpoint.conversation.RoomEndpoints;
import dchat.http.endpoint.conversation.RoomSettingEndpoints;
import dchat.http.endpoint.conversation.SearchEndpoints;
import dchat.http.endpoint.conversation.SubscriptionEndpoints;
import dchat.http.endpoint.conversation.ThreadEndpoints;
import dchat.http.endpoint.conversation.UnreadEndpoints;
import dchat.http.endpoint.file.FileEndpoints;
import dchat.http.endpoint.file.FileUsageEndpoint;
import dchat.http.endpoint.imports.ImportEndpoints;
import dchat.http.endpoint.imports.ImportMessageEndpoints;
import dchat.http.endpoint.imports.ImportPeopleEndpoints;
import dchat.http.endpoint.moderation.AuditEndpoint;
import dchat.http.endpoint.moderation.PolicyEndpoints;
import dchat.http.endpoint.moderation.ReportEndpoints;
import dchat.http.endpoint.moderation.RestrictionEndpoints;
import dchat.http.endpoint.retention.ClockEndpoints;
import dchat.http.endpoint.retention.PreviewEndpoints;
import dchat.http.events.ClusterEvents;
import dchat.http.events.EventsEndpoint;
import dchat.http.web.OpenApiEndpoint;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.japi.function.Function;

/** Joins the routes of all endpoints. */
final class Routes {
  private Routes() {}

  /**
   * @param stopping whether the node was asked to stop
   */
  static Function<HttpRequest, CompletionStage<HttpResponse>> all(
      ActorSystem<?> system,
      Context context,
      HttpServer.Setup setup,
      ClusterEvents clusterEvents,
      BooleanSupplier stopping) {
    var chat = new ChatEndpoint(context);
    var threads = new ThreadEndpoints(context);
    var health = new HealthEndpoints(context, stopping);
    Route routes =
        context
            .api()
            .everyRequest(
                concat(
                    // Pekko tries the routes in order, so the busiest come first.
                    new ConversationEndpoints(context).routes(),
                    chat.otherMethods(),
                    new EventsEndpoint(context, setup.feed(), clusterEvents).routes(),
                    new RoomEndpoints(context).routes(),
                    new UnreadEndpoints(context).routes(),
                    new MessagesEndpoint(context).routes(),
                    new FileEndpoints(system, context).routes(),
                    new FileUsageEndpoint(context).routes(),
                    new PortraitEndpoints(context).routes(),
                    new SearchEndpoints(context).routes(),
                    new SubscriptionEndpoints(context).routes(),
                    new AudienceEndpoint(context).routes(),
                    new ActivityEndpoints(context).routes(),
                    new PageEndpoints(context).routes(),
                    threads.routes(),
                    threads.list(),
                    new SessionEndpoints(context).routes(),
                    setup.extension().routes(context),
                    new AccountEndpoints(context).routes(),
                    new TwoFactorEndpoints(context).routes(),
                    new DeviceCodeEndpoints(context).routes(),
                    new RoomSettingEndpoints(context).routes(),
                    new PolicyEndpoints(context).routes(),
                    new ClockEndpoints(context).routes(),
                    new PreviewEndpoints(context).routes(),
                    new PersonEndpoints(context).routes(),
                    new StatusEndpoints(context).routes(),
                    new QuietHoursEndpoints(context).routes(),
                    new OffboardingEndpoints(context).routes(),
                    new LimitEndpoints(context).routes(),
                    new OwnerRecoveryEndpoint(context).routes(),
                    new GroupEndpoints(context).routes(),
                    new RestrictionEndpoints(context).routes(),
                    new ReportEndpoints(context).routes(),
                    new InvitationEndpoints(context).routes(),
                    new BotEndpoint(context).routes(),
                    new AuditEndpoint(context).routes(),
                    health.routes(),
                    new MetricsEndpoint(context, setup.meter(), health, clusterEvents::listening)
                        .routes(),
                    new ClusterEndpoints(context).routes(),
                    new MembershipEndpoints(context).routes(),
                    new TrustEndpoint(context).routes(),
                    new AddressEndpoint(context).routes(),
                    new BackupEndpoint(context).routes(),
                    new WatchEndpoints(context, setup.watch(), health).routes(),
                    new RecoveryEndpoint(context).routes(),
                    new ImportEndpoints(context).routes(),
                    new ImportMessageEndpoints(context).routes(),
                    new ImportPeopleEndpoints(context).routes(),
                    new OpenApiEndpoint(context).routes()));
    return chat.before(health.before(routes.handler(system)));
  }
}
