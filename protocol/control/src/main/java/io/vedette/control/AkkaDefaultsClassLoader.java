package io.vedette.control;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarFile;

/**
 * A class loader that exposes to Akka only the {@code reference.conf} files of selected libraries.
 * Akka loads the serializers and extensions of every such file that it finds, which would dominate
 * its startup time. The filter also keeps out the Akka extensions of an application that embeds a
 * server.
 */
final class AkkaDefaultsClassLoader extends ClassLoader {
  private static final String DEFAULTS = "reference.conf";

  /** Disables the unused receptionist, which would gossip constantly. */
  private static final String NO_RECEPTIONIST = "akka.actor.typed.library-extensions = []";

  /** The URL of each library's {@code reference.conf}. */
  private final List<String> selectedFiles;

  /**
   * @param libraries one class from each library
   */
  AkkaDefaultsClassLoader(List<Class<?>> libraries) {
    super(AkkaDefaultsClassLoader.class.getClassLoader());
    this.selectedFiles = libraries.stream().map(type -> classPathRoot(type) + DEFAULTS).toList();
  }

  /**
   * Returns the URL prefix of the resources in a class's jar. The class's code source is not
   * reliable: for a class from a startup cache, it is the jar's path at the time of recording, or
   * null if that path does not exist.
   */
  private static String classPathRoot(Class<?> type) {
    String name = type.getName().replace('.', '/') + ".class";
    URL classFile = type.getResource("/" + name);
    if (classFile == null) {
      throw new IllegalStateException("cannot find the jar that contains " + type.getName());
    }
    String url = classFile.toString();
    return url.substring(0, url.length() - name.length());
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    if (name.equals(JarFile.MANIFEST_NAME)) {
      // Akka would read every jar's manifest, to compare versions that the build already pins.
      return Collections.emptyEnumeration();
    }
    Enumeration<URL> all = super.getResources(name);
    if (!name.equals(DEFAULTS)) {
      return all;
    }
    StringBuilder text = new StringBuilder();
    for (URL file : Collections.list(all).reversed()) {
      if (selectedFiles.contains(file.toString())) {
        appendSettings(file, text);
      }
    }
    byte[] bytes = text.append(NO_RECEPTIONIST).toString().getBytes(StandardCharsets.UTF_8);
    return Collections.enumeration(
        List.of(URL.of(URI.create("vedette:/" + DEFAULTS), new InMemory(bytes))));
  }

  /** Strips comments, which make up most of these files and cost parsing time and memory. */
  private static void appendSettings(URL file, StringBuilder to) throws IOException {
    try (InputStream in = file.openStream()) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        String setting = line.trim();
        if (!setting.isEmpty() && setting.charAt(0) != '#') {
          to.append(setting).append('\n');
        }
      }
    }
  }

  private static final class InMemory extends URLStreamHandler {
    private final byte[] bytes;

    InMemory(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    protected URLConnection openConnection(URL name) {
      return new URLConnection(name) {
        @Override
        public void connect() {
          connected = true;
        }

        @Override
        public InputStream getInputStream() {
          return new ByteArrayInputStream(bytes);
        }
      };
    }
  }
}
