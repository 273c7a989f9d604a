package dchat.http;

import static org.apache.pekko.http.javadsl.server.Directives.concat;

import dchat.http.api.Context;
import dchat.http.endpoint.AccountEndpoints;
import dchat.http.endpoint.AddressEndpoint;
import dchat.http.endpoint.AuditEndpoint;
import dchat.http.endpoint.BackupEndpoint;
import dchat.http.endpoint.BotEndpoint;
import dchat.http.endpoint.ChatEndpoint;
import dchat.http.endpoint.ClockEndpoints;
import dchat.http.endpoint.ClusterEndpoints;
import dchat.http.endpoint.DirectMessageEndpoints;
import dchat.http.endpoint.FileEndpoints;
import dchat.http.endpoint.FileUsageEndpoint;
import dchat.http.endpoint.HealthEndpoints;
import dchat.http.endpoint.HookDeliveries;
import dchat.http.endpoint.HookEndpoints;
import dchat.http.endpoint.ImportEndpoints;
import dchat.http.endpoint.InvitationEndpoints;
import dchat.http.endpoint.MembershipEndpoints;
import dchat.http.endpoint.MessagesEndpoint;
import dchat.http.endpoint.MetricsEndpoint;
import dchat.http.endpoint.OpenApiEndpoint;
import dchat.http.endpoint.PersonEndpoints;
import dchat.http.endpoint.PolicyEndpoints;
import dchat.http.endpoint.PortraitEndpoints;
import dchat.http.endpoint.PreviewEndpoints;
import dchat.http.endpoint.PushEndpoint;
import dchat.http.endpoint.RecoveryEndpoint;
import dchat.http.endpoint.ReportEndpoints;
import dchat.http.endpoint.RestrictionEndpoints;
import dchat.http.endpoint.RoomEndpoints;
import dchat.http.endpoint.RoomSettingEndpoints;
import dchat.http.endpoint.SearchEndpoints;
import dchat.http.endpoint.SessionEndpoints;
import dchat.http.endpoint.TypingEndpoints;
import dchat.http.events.ClusterEvents;
import dchat.http.events.EventsEndpoint;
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
    var health = new HealthEndpoints(context, stopping);
    Route routes =
        context
            .api()
            .everyRequest(
                concat(
                    chat.otherMethods(),
                    new EventsEndpoint(context, setup.feed(), clusterEvents).routes(),
                    new RoomEndpoints(context).routes(),
                    new DirectMessageEndpoints(context).routes(),
                    new MessagesEndpoint(context).routes(),
                    new FileEndpoints(system, context).routes(),
                    new FileUsageEndpoint(context).routes(),
                    new PortraitEndpoints(context).routes(),
                    new SearchEndpoints(context).routes(),
                    new TypingEndpoints(context).routes(),
                    new SessionEndpoints(context).routes(),
                    new PushEndpoint(context).routes(),
                    new AccountEndpoints(context).routes(),
                    new RoomSettingEndpoints(context).routes(),
                    new PolicyEndpoints(context).routes(),
                    new ClockEndpoints(context).routes(),
                    new PreviewEndpoints(context).routes(),
                    new PersonEndpoints(context).routes(),
                    new RestrictionEndpoints(context).routes(),
                    new ReportEndpoints(context).routes(),
                    new InvitationEndpoints(context).routes(),
                    new HookEndpoints(context).routes(),
                    new HookDeliveries(system, context).routes(),
                    new BotEndpoint(context).routes(),
                    new AuditEndpoint(context).routes(),
                    health.routes(),
                    new MetricsEndpoint(context, setup.meter(), health, clusterEvents::listening)
                        .routes(),
                    new ClusterEndpoints(context).routes(),
                    new MembershipEndpoints(context).routes(),
                    new AddressEndpoint(context).routes(),
                    new BackupEndpoint(context).routes(),
                    new RecoveryEndpoint(context).routes(),
                    new ImportEndpoints(context).routes(),
                    new OpenApiEndpoint(context).routes()));
    return chat.before(routes.handler(system));
  }
}
