import com.sun.source.util.JavacTask;
import java.util.List;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.tools.ToolProvider;

/** Prints the public names of the given release of Java, in the packages that servers use: `Class` and `Class.member`. */
class Names {
  static final String PACKAGES = "java.lang java.io java.net java.net.http java.nio java.nio.channels java.nio.file java.time "
      + "java.util java.util.concurrent java.util.concurrent.atomic java.util.concurrent.locks java.util.stream com.sun.net.httpserver";

  public static void main(String[] args) {
    var options = List.of("--release", args[0]);
    var task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, options, null, null);
    var elements = task.getElements();
    for (var name : PACKAGES.split(" "))
      for (var type : elements.getPackageElement(name).getEnclosedElements()) {
        if (!type.getModifiers().contains(Modifier.PUBLIC)) continue;
        System.out.println(type.getSimpleName());
        for (var member : elements.getAllMembers((TypeElement) type))
          if (member.getModifiers().contains(Modifier.PUBLIC))
            System.out.println(type.getSimpleName() + "." + member.getSimpleName());
      }
  }
}
