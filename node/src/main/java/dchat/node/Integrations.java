package dchat.node;

import static org.apache.pekko.http.javadsl.server.Directives.concat;

import dchat.http.HttpServer;
import dchat.http.api.Context;
import dchat.http.endpoint.cluster.SettingsEndpoint;
import dchat.mail.MailAddressEndpoint;
import dchat.mail.MailLinkEndpoint;
import dchat.mail.MailSender;
import dchat.mail.MailTestEndpoint;
import dchat.node.setup.SetupBackups;
import dchat.push.PushCheckEndpoint;
import dchat.push.PushEndpoint;
import dchat.push.PushSender;
import dchat.sso.AccessChecks;
import dchat.sso.LinkEndpoints;
import dchat.sso.SsoEndpoints;
import dchat.webhook.HookDeliveries;
import dchat.webhook.HookEndpoints;
import dchat.webhook.OutgoingHooks;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Route;

/** Adds single sign-on, push notifications, webhooks and their settings to the HTTP server. */
public record Integrations(ActorSystem<?> system) implements HttpServer.Extension {

  @Override
  public Route routes(Context context) {
    return concat(
        new SettingsEndpoint(context, system.settings().config(), SetupBackups::current).routes(),
        new SsoEndpoints(context).routes(),
        new LinkEndpoints(context).routes(),
        new MailAddressEndpoint(context).routes(),
        new MailLinkEndpoint(context).routes(),
        new PushEndpoint(context).routes(),
        new PushCheckEndpoint(system, context).routes(),
        new MailTestEndpoint(context).routes(),
        new HookEndpoints(context).routes(),
        new HookDeliveries(system, context).routes());
  }

  @Override
  public List<Cancellable> start(Context context) {
    context.settings().outboundProxy().log();
    return Stream.concat(
            Stream.of(
                OutgoingHooks.start(
                    system, context.settings(), context.services(), context.blocking()),
                PushSender.start(
                    system, context.settings(), context.services(), context.blocking()),
                AccessChecks.start(context.services(), context.blocking())),
            MailSender.start(context.services(), context.blocking()).stream())
        .toList();
  }
}
