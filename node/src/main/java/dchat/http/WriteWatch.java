package dchat.http;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/**
 * Reports each write of HTTP to its connection, and when the socket has taken it. No stage below
 * this one has a buffer, so a pull means that only one small write may still be in the heap.
 */
final class WriteWatch extends GraphStage<FlowShape<SslTlsOutbound, SslTlsOutbound>> {
  private static final Inlet<SslTlsOutbound> IN = Inlet.create("WriteWatch.in");
  private static final Outlet<SslTlsOutbound> OUT = Outlet.create("WriteWatch.out");
  private static final FlowShape<SslTlsOutbound, SslTlsOutbound> SHAPE = FlowShape.of(IN, OUT);

  private final ClientConnection connection;

  WriteWatch(ClientConnection connection) {
    this.connection = connection;
  }

  @Override
  public FlowShape<SslTlsOutbound, SslTlsOutbound> shape() {
    return SHAPE;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new GraphStageLogic(SHAPE) {
      {
        setHandlers(
            IN,
            OUT,
            new AbstractInOutHandler() {
              @Override
              public void onPush() {
                SslTlsOutbound next = grab(IN);
                connection.writing(next instanceof SendBytes send ? send.bytes().size() : 0);
                push(OUT, next);
              }

              @Override
              public void onPull() {
                connection.written();
                pull(IN);
              }
            });
      }
    };
  }
}
