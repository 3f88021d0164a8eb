/**
 * Python that runs in the container: a notebook as Jupyter's "Run all" would, or one call of a function. The usual image has
 * no IPython, so this handles its syntax the way it does: only a line that isn't valid Python is a magic or a shell command
 * (https://ipython.readthedocs.io/en/stable/interactive/reference.html). What those print goes to standard error.
 */
export const pythonDriver = String.raw`import sys
# The student's files could shadow the modules below, so take the student's folders off the front of sys.path during the import.
own_folders, sys.path[:2] = sys.path[:2], []
import __future__, ast, builtins, contextlib, importlib.util, inspect, io, json, linecache, os, re, subprocess, traceback, types
sys.path[:0] = own_folders

MAGIC = re.compile(r"(\s*)((?:[\w.,\[\]() ]+=\s*)?)(!!?|%|(?=(?:pip|conda|cd|ls) ))(.*)")
HELP = re.compile(r"(\s*)(\?+[\w.*]*|[\w.*]+\?+)\s*$")

def note(text): print(text, file=sys.stderr)

class Shell:
    def __init__(self, name):
        self.module = sys.modules[name] = types.ModuleType(name)
        self.names = vars(self.module)
        self.flags = ast.PyCF_ALLOW_TOP_LEVEL_AWAIT
        self.cells = 0
        self.goes_on = False
        self.displayed = []

    def getoutput(self, command, shell="sh"):
        if re.search(r"\b(pip3?|conda|apt|apt-get)\b.*\binstall\b", command):
            note("Skipped, because tests have no network: " + command)
            return []
        def value(found):
            return str(self.names.get(found[1] or found[2], found[0]))
        command = re.sub(r"\{(\w+)\}|\$(\w+)", value, command) if shell == "sh" else command
        done = subprocess.run([shell, "-c", command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, errors="replace")
        return done.stdout.splitlines()

    def system(self, command, shell="sh"):
        for line in self.getoutput(command, shell): note(line)

    def run_line_magic(self, name, rest):
        if name == "run": self.load(rest.split()[0] if os.path.exists(rest.split()[0]) else rest.split()[-1])
        elif name == "cd": os.chdir(rest)
        elif name == "env" and re.search("[= ]", rest): os.environ.update([re.split("[= ]", rest, maxsplit=1)])
        elif name in ("pip", "conda", "ls", "mkdir", "cp", "mv", "rm", "cat"): self.system(name + " " + rest)
        else: note("Skipped: %" + name + " " + rest)

    def run_cell_magic(self, name, rest, body):
        if name in ("time", "prun"): return self.run_cell(body)
        if name == "capture":
            with contextlib.redirect_stdout(sys.stderr): self.run_cell(body)
        elif name in ("bash", "sh"): self.system(body, "bash")
        elif name in ("writefile", "file"):
            with open(rest.split()[-1], "a" if "-a" in rest.split() else "w") as file: file.write(body)
        else: note("Skipped: %%" + name + " " + rest)

    def parse(self, source, name):
        lines = source.split("\n")
        while True:
            try: return ast.parse("\n".join(lines), name)
            except SyntaxError as error:
                at = end = min(error.lineno or 1, len(lines)) - 1
                if HELP.match(lines[at]):
                    lines[at] = HELP.match(lines[at])[1] + "pass"
                    continue
                if not MAGIC.match(lines[at]): raise
            while lines[at].endswith("\\") and end + 1 < len(lines):
                end += 1
                lines[at], lines[end] = lines[at][:-1] + " " + lines[end], ""
            indent, target, sign, command = MAGIC.match(lines[at]).groups()
            magic, _, rest = command.strip().partition(" ")
            if sign.startswith("!"): call = "get_ipython().%s(%r)" % ("getoutput" if target else "system", command)
            elif magic in ("time", "prun"): call = rest.strip() or "pass"
            else: call = "get_ipython().run_line_magic(%r, %r)" % (magic, rest.strip())
            lines[at] = indent + target + call

    def run(self, statements, name):
        """Returns the value of the last statement, if that is an expression."""
        value = None
        for statement in statements:
            is_value = isinstance(statement, ast.Expr)
            tree = ast.Expression(statement.value) if is_value else ast.Module([statement], [])
            code = compile(tree, name, "eval" if is_value else "exec", self.flags)
            self.flags |= code.co_flags & __future__.annotations.compiler_flag
            try:
                value = eval(code, self.names)
                if code.co_flags & inspect.CO_COROUTINE: value = __import__("asyncio").run(value)
            except (Exception, SystemExit) as error:
                if not self.goes_on: raise
                report(error)
        return value

    def statements(self, source, name):
        linecache.cache[name] = (len(source), None, source.splitlines(True), name)
        return self.parse(source, name).body

    def run_cell(self, source):
        source = re.sub(r"\A\s*\n", "", source.replace("\r\n", "\n"))
        source = re.sub("(?m)^" + re.match(r"[ \t]*", source)[0], "", source)
        magic = re.match(r"%%(\w+) *(.*)\n?", source)
        if magic: return self.run_cell_magic(magic[1], magic[2], source[magic.end():])
        self.cells += 1
        name = "Cell %d" % self.cells
        try: statements = self.statements(source, name)
        except SyntaxError as error:
            if not self.goes_on: raise
            return report(error)
        return self.run(statements, name)

    def load(self, path):
        """Runs a script or a notebook. Returns the last value that a cell would show."""
        path = os.path.abspath(path)
        with open(path, encoding="utf-8-sig", errors="replace") as file: text = file.read()
        if not path.endswith(".ipynb"):
            self.names["__file__"] = path
            return self.run(self.statements(text, path), path)
        # Jupyter works in the folder of the notebook that is open, also while that runs another.
        if self.cells == 0: os.chdir(os.path.dirname(path))
        values = [self.run_cell("".join(cell["source"])) for cell in json.loads(text)["cells"] if cell["cell_type"] == "code"]
        return next((value for value in reversed(values) if value is not None), None)

def report(error):
    """Prints the error's traceback without the frames of this driver, which would only confuse the student."""
    shown = traceback.TracebackException.from_exception(error)
    shown.stack[:] = [frame for frame in shown.stack if frame.filename not in (__file__, ast.__file__)]
    sys.stderr.writelines(shown.format())

sys.excepthook = lambda _type, error, _traceback: report(error)

def open_shell(name):
    shell = Shell(name)
    builtins.get_ipython = lambda: shell
    builtins.display = lambda *values, **options: shell.displayed.extend(repr(each) for each in values if each is not None)
    if importlib.util.find_spec("IPython") is None:
        # There is no screen, so pictures and the like are skipped.
        screen = types.ModuleType("IPython")
        for each in ("", ".display", ".core", ".core.display", ".core.interactiveshell"): sys.modules["IPython" + each] = screen
        # The name "display" is both a module and a function.
        vars(display).update(display=display)
        screen.display, screen.core, screen.get_ipython, screen.InteractiveShell = display, screen, get_ipython, Shell
        for each in "Audio HTML IFrame Image JSON Latex Markdown Math SVG Video YouTubeVideo clear_output".split():
            vars(screen)[each] = vars(display)[each] = lambda *values, **options: None
    return shell

class Output(io.TextIOWrapper):
    is_used = False
    def write(self, text):
        self.is_used = self.is_used or text[:1] not in ("", "\x1f")  # That mark starts a prompt.
        return super().write(text)

def run_notebook(path):
    """Jupyter shows what is displayed, and a cell's last value. We print these only if nothing else was, so viewing a value can't fail a test."""
    sys.stdout = output = Output(sys.stdout.buffer, encoding="utf-8")
    shell = open_shell("__main__")
    value = shell.load(path)
    if output.is_used: return
    if shell.displayed: print(*shell.displayed, sep="\n")
    elif value is not None: print(value)

def plain(value):
    if isinstance(value, dict): return {key: plain(each) for key, each in value.items()}
    if type(value) in (list, tuple): return type(value)(map(plain, value))
    return value.tolist() if hasattr(value, "tolist") else value

def call_function(path, call, mark):
    """Loads the file and calls one function. If the file also asks for input while it loads, that fails, but the function is still tested."""
    shell = open_shell("submission")
    prompts = []

    def answer():
        shell.goes_on, builtins.input = False, ask
        try: print(mark + repr(plain(shell.run(shell.statements(call, "Test"), "Test"))) + mark, flush=True)
        except BaseException as error:
            report(error)
            print(mark + ", ".join(each.__name__ for each in type(error).__mro__[:-2]) + mark, flush=True)
            os._exit(1)
        os._exit(0)

    def no_input(prompt=""):
        prompts.append(prompt)
        # A loop that asks for input again after every error would never end, so after 20 prompts we call the tested function here and exit.
        if len(prompts) > 20: answer()
        raise EOFError("Tests of a function have no input.")

    ask, builtins.input, shell.goes_on = input, no_input, True
    shell.load(path)
    answer()
`;

/** ASCII's unit separator. */
export const promptMark = "\u001f";

/** Python imports `sitecustomize` before any program. This one puts the prompts of `input` between two marks. */
export const promptMarker = String.raw`import builtins
ask = builtins.input
builtins.input = lambda prompt="": ask("\x1f%s\x1f" % (prompt,))
`;
