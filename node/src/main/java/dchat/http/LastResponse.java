package dchat.http;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/** Ends a connection's requests when it is told to, but answers the one in progress first. */
final class LastResponse
    extends GraphStage<BidiShape<HttpResponse, HttpResponse, HttpRequest, HttpRequest>> {
  private final Inlet<HttpResponse> fromHandler = Inlet.create("LastResponse.fromHandler");
  private final Outlet<HttpResponse> toClient = Outlet.create("LastResponse.toClient");
  private final Inlet<HttpRequest> fromClient = Inlet.create("LastResponse.fromClient");
  private final Outlet<HttpRequest> toHandler = Outlet.create("LastResponse.toHandler");
  private final BidiShape<HttpResponse, HttpResponse, HttpRequest, HttpRequest> shape =
      BidiShape.of(fromHandler, toClient, fromClient, toHandler);

  private final CompletionStage<Done> closing;

  LastResponse(CompletionStage<Done> closing) {
    this.closing = closing;
  }

  @Override
  public BidiShape<HttpResponse, HttpResponse, HttpRequest, HttpRequest> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private boolean inProgress;
    private boolean isLast;

    Logic() {
      super(shape);
      setHandlers(
          fromClient,
          toHandler,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              inProgress = true;
              push(toHandler, grab(fromClient));
            }

            @Override
            public void onPull() {
              pull(fromClient);
            }

            @Override
            public void onUpstreamFinish() {
              complete(toHandler);
            }
          });
      setHandlers(
          fromHandler,
          toClient,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              HttpResponse response = grab(fromHandler);
              inProgress = false;
              push(toClient, isLast ? response.addHeader(Connection.create("close")) : response);
            }

            @Override
            public void onPull() {
              pull(fromHandler);
            }
          });
    }

    @Override
    public void preStart() {
      closing.thenAccept(this.<Done>createAsyncCallback(done -> close())::invoke);
    }

    private void close() {
      isLast = true;
      if (!inProgress) {
        completeStage();
      }
    }
  }
}
