import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.CompilerOptions.LanguageMode;
import com.google.javascript.jscomp.DependencyOptions;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.ModuleIdentifier;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.VariableRenamingPolicy;
import com.google.javascript.jscomp.WarningLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Bundles the browser client's modules and Preact with Closure Compiler, and joins Prism's grammars
 * with the worker that uses them.
 *
 * <p>{@code java Bundle.java SOURCE_FOLDER PREACT_FOLDER PRISM_JAR OUTPUT_FOLDER [OTHER_INPUT...]}
 *
 * <p>Does nothing if the bundle is newer than the sources and the other inputs.
 */
final class Bundle {
  /** Each one comes after those that it extends. {@code code/languages.js} has their aliases. */
  private static final String PRISM_COMPONENTS =
      "core markup css clike javascript typescript bash c cpp csharp docker go hcl java json"
          + " kotlin python ruby rust sql toml yaml";

  private Bundle() {}

  public static void main(String[] args) throws IOException {
    List<Path> inputs = new ArrayList<>(Stream.of(args).map(Path::of).toList());
    Path output = Files.createDirectories(inputs.remove(3));
    if (hasChanged(inputs, output.resolve("bundle.js").toFile().lastModified())) {
      try (FileSystem prism = FileSystems.newFileSystem(inputs.get(2))) {
        joinHighlighter(inputs.get(0), packageIn(prism, "prismjs"), output);
        bundle(inputs.get(0), inputs.get(1), output);
      }
    }
  }

  private static Path packageIn(FileSystem jar, String name) throws IOException {
    try (Stream<Path> versions = Files.list(jar.getPath("META-INF/resources/webjars", name))) {
      return versions.findFirst().orElseThrow();
    }
  }

  private static void joinHighlighter(Path sources, Path prism, Path output) throws IOException {
    List<String> parts = new ArrayList<>();
    parts.add("/*! Prism\n" + Files.readString(prism.resolve("LICENSE")) + "*/");
    parts.add("self.Prism = { disableWorkerMessageHandler: true };");
    for (String name : PRISM_COMPONENTS.split(" ")) {
      parts.add(Files.readString(prism.resolve("components/prism-" + name + ".min.js")));
    }
    parts.add(Files.readString(sources.resolve("code/worker.js")));
    Files.writeString(output.resolve("highlighter.js"), String.join("\n", parts));
  }

  private static boolean hasChanged(List<Path> inputs, long since) throws IOException {
    for (Path input : inputs) {
      try (Stream<Path> files = Files.walk(input)) {
        if (files.anyMatch(file -> file.toFile().lastModified() >= since)) {
          return true;
        }
      }
    }
    return false;
  }

  private static void bundle(Path sources, Path preact, Path output) throws IOException {
    List<SourceFile> modules = modulesIn(sources);
    String library = Files.readString(preact.resolve("preact.mjs"));
    modules.add(SourceFile.fromCode("preact.js", library));
    var compiler = new Compiler(System.err);
    if (!compiler.compile(List.of(), modules, options()).success) {
      throw new IOException("The browser client has errors: see above.");
    }
    String code = compiler.toSource();
    var map = new StringBuilder();
    compiler.getSourceMap().appendTo(map, "bundle.js");
    String licence = Files.readString(preact.resolve("LICENSE"));
    Files.writeString(output.resolve("bundle.js.map"), map);
    Files.writeString(
        output.resolve("bundle.js"),
        code + "\n/*! Preact\n" + licence + "*/\n//# sourceMappingURL=bundle.js.map\n");
  }

  private static List<SourceFile> modulesIn(Path folder) throws IOException {
    List<SourceFile> modules = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".js")).sorted().toList()) {
        String name = folder.toUri().relativize(file.toUri()).getPath();
        modules.add(SourceFile.fromCode(name, Files.readString(file)));
      }
    }
    return modules;
  }

  /**
   * Joins the modules, drops unused code, and shortens names and expressions. More would save
   * little.
   */
  private static CompilerOptions options() {
    var options = new CompilerOptions();
    options.setLanguageIn(LanguageMode.UNSTABLE);
    options.setLanguageOut(LanguageMode.NO_TRANSPILE);
    options.setDependencyOptions(
        DependencyOptions.pruneForEntryPoints(List.of(ModuleIdentifier.forFile("app.js"))));
    // Otherwise each module keeps an object with the full names of its exports.
    options.setRemoveUnusedVariables(CompilerOptions.Reach.ALL);
    options.setFoldConstants(true);
    options.setInlineVariables(CompilerOptions.Reach.ALL);
    options.setInlineConstantVars(true);
    options.setCoalesceVariableNames(true);
    options.setLineLengthThreshold(100_000);
    options.setCollapseVariableDeclarations(true);
    options.setVariableRenaming(VariableRenamingPolicy.ALL);
    options.setOutputCharset(StandardCharsets.UTF_8);
    options.setTrustedStrings(true);
    options.setSourceMapOutputPath("bundle.js.map");
    options.setSourceMapIncludeSourcesContent(true);
    options.setResolveSourceMapAnnotations(false);
    // TypeScript checks the sources, and knows the browser's globals.
    WarningLevel.QUIET.setOptionsForWarningLevel(options);
    options.setWarningLevel(DiagnosticGroups.UNDEFINED_VARIABLES, CheckLevel.OFF);
    return options;
  }
}
