package io.vedette.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one HTTP connection, one request at a time, with a timeout for each step. */
final class WebConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
  /** The timeout for reading a request, and for writing its response. */
  static final long STEP_MS = 30_000;

  /** The timeout for a handler to produce the response. */
  static final long ANSWER_MS = 5_000;

  /** The delay after a wrong password, which slows down brute-force attacks. */
  static final long REFUSAL_MS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger("Http");

  private final WebClients clients;
  private Future<?> limit;
  private boolean answering;
  private boolean last;

  WebConnection(WebClients clients) {
    this.clients = clients;
  }

  /** Whether the connection is idle, and may be closed to make room for another. */
  boolean isWaiting() {
    return !answering;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    clients.onOpened(this, context.channel());
    begin(context);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (limit != null) {
      limit.cancel(false);
    }
    clients.closed(this);
  }

  private void begin(ChannelHandlerContext context) {
    if (limit != null) {
      limit.cancel(false);
    }
    limit = context.executor().schedule((Runnable) context::close, STEP_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (answering) {
      // Pipelining is not supported. The client retries on a new connection.
      last = true;
      return;
    }
    answering = true;
    last = !HttpUtil.isKeepAlive(request);
    boolean isHead = request.method().equals(HttpMethod.HEAD);
    answer(context, request)
        .exceptionally(failure -> {
          LOG.warn("HTTP request for {} failed", request.uri(), failure);
          return WebResponse.text(500, "internal error; see the log for details");
        })
        .thenAcceptAsync(answer -> send(context, answer, isHead), context.executor());
  }

  private CompletableFuture<WebResponse> answer(
      ChannelHandlerContext context, FullHttpRequest request) {
    if (request.decoderResult().isFailure()) {
      last = true;
      return done(400, "malformed HTTP request: " + request.decoderResult().cause().getMessage());
    }
    QueryStringDecoder uri = new QueryStringDecoder(request.uri());
    String path;
    Map<String, String> parameters = new HashMap<>();
    try {
      path = uri.path();
      uri.parameters().forEach((name, values) -> parameters.put(name, values.getLast()));
    } catch (IllegalArgumentException e) {
      return done(400, e.getMessage());
    }
    InetSocketAddress from = (InetSocketAddress) context.channel().remoteAddress();
    WebAuthenticator.Visitor visitor =
        clients.guard().authenticate(from.getAddress(), request.headers());
    if (visitor.failed()) {
      return late(WebResponse.unauthorized("wrong user or password"));
    }
    WebRoutes.Subject subject = clients.routes().find(path);
    if (subject == null && path.equals(WebHealth.READY_PATH)) {
      // The port opens before the process has registered its routes.
      return done(503, "starting");
    }
    if ((subject == null || subject.audience() != WebRoutes.Audience.ALL) && !visitor.isReader()) {
      return CompletableFuture.completedFuture(
          WebResponse.unauthorized(
              "authentication required: log in as a user that has a password, or set"
                  + " 'http-open yes' to allow anonymous read access"));
    }
    if (subject == null) {
      return done(404, "not found: " + path + "; available paths: " + clients.routes().listing());
    }
    WebResponse refusal = refusal(subject, request);
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    // The route's timeout replaces that of the step.
    limit.cancel(false);
    return clients
        .routes()
        .ask(
            new WebRequest(
                path,
                parameters,
                ByteBufUtil.getBytes(request.content()),
                visitor.isReader(),
                visitor.user()))
        .toCompletableFuture()
        .completeOnTimeout(
            WebResponse.text(503, "request timed out after " + subject.answerMs() + " ms"),
            subject.answerMs(),
            TimeUnit.MILLISECONDS);
  }

  private static WebResponse refusal(WebRoutes.Subject subject, FullHttpRequest request) {
    HttpMethod method = request.method();
    boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    if (subject.post() ? !method.equals(HttpMethod.POST) : !reads) {
      String allowed = subject.post() ? "POST" : "GET, HEAD";
      return WebResponse.text(405, "method not allowed; use " + allowed).with("Allow", allowed);
    }
    if (subject.audience() == WebRoutes.Audience.TOOLS
        && request.headers().contains(HttpHeaderNames.ORIGIN)) {
      return WebResponse.text(403, "requests of web pages are not allowed");
    }
    return subject.post() && WebAuthenticator.isForeign(request.headers())
        ? WebResponse.text(403, "cross-origin requests are not allowed")
        : null;
  }

  private static CompletableFuture<WebResponse> done(int status, String text) {
    return CompletableFuture.completedFuture(WebResponse.text(status, text));
  }

  private static CompletableFuture<WebResponse> late(WebResponse answer) {
    return new CompletableFuture<WebResponse>()
        .completeOnTimeout(answer, REFUSAL_MS, TimeUnit.MILLISECONDS);
  }

  private void send(ChannelHandlerContext context, WebResponse answer, boolean isHead) {
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(answer.status()),
            isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer.body()));
    HttpHeaders headers = response.headers();
    headers.set(HttpHeaderNames.CONTENT_TYPE, answer.type());
    headers.set(HttpHeaderNames.CONTENT_LENGTH, answer.body().length);
    headers.set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    headers.set("X-Content-Type-Options", "nosniff");
    answer.headers().forEach(headers::set);
    HttpUtil.setKeepAlive(response, !last);
    begin(context);
    ChannelFuture written = context.writeAndFlush(response);
    written.addListener(_ -> written(context));
    if (last) {
      written.addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void written(ChannelHandlerContext context) {
    answering = false;
    clients.onResponded(this);
    begin(context);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("Closing an HTTP connection: {}", cause.toString());
    context.close();
  }
}
