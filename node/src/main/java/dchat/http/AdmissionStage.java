package dchat.http;

import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Holds back a connection's first bytes until the {@link AdmissionQueue} admits it. A socket that
 * sends nothing never enters the queue, and a client that gives up costs no handshake.
 */
final class AdmissionStage extends GraphStage<FlowShape<ByteString, ByteString>> {
  /** Reading past the ClientHello shows whether the client is still there. */
  private static final int READ_AHEAD_BYTES = 4096;

  private final Inlet<ByteString> in = Inlet.create("AdmissionStage.in");
  private final Outlet<ByteString> out = Outlet.create("AdmissionStage.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final AdmissionQueue queue;
  private final boolean encrypted;

  AdmissionStage(AdmissionQueue queue, boolean encrypted) {
    this.queue = queue;
    this.encrypted = encrypted;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private final AsyncCallback<Done> turn = createAsyncCallback(done -> release());
    private final Runnable admit = () -> turn.invoke(Done.getInstance());
    private ByteString held = ByteString.emptyByteString();
    private boolean isAdmitted;

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              if (!isAdmitted && held.isEmpty()) {
                queue.add(admit);
              }
              held = held.concat(grab(in));
              proceed();
            }

            @Override
            public void onPull() {
              proceed();
            }

            @Override
            public void onUpstreamFinish() {
              // Without TLS, a client may close its half and still wait for the response.
              if (held.isEmpty() || encrypted && !isAdmitted) {
                completeStage();
              }
            }
          });
    }

    private void release() {
      isAdmitted = true;
      proceed();
    }

    private void proceed() {
      if (!isAvailable(out)) {
        return;
      }
      if (isAdmitted && held.nonEmpty()) {
        push(out, held);
        held = ByteString.emptyByteString();
        if (isClosed(in)) {
          completeStage();
        }
      } else if (!hasBeenPulled(in) && held.size() < READ_AHEAD_BYTES) {
        tryPull(in);
      }
    }

    @Override
    public void postStop() {
      queue.remove(admit);
    }
  }
}
