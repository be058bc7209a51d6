#!/usr/bin/python3
"""Shows one WebKitGTK view of an exact size, for `webkit.ts`.

Reads commands from the standard input and ends with it. Answers and events go to file descriptor 3,
one JSON object in each line. WebDriver is no choice, because WebKit ignores `print()` under it.
"""

import itertools, json, os, sys, threading
import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import GLib, Gtk, WebKit2

options = json.loads(sys.argv[1])
answers = os.fdopen(3, "w", buffering=1)
print_numbers = itertools.count(1)
file_dialogs = []


def send(**message):
    answers.write(json.dumps(message) + "\n")


def evaluate(done, body):
    finish = view.call_async_javascript_function_finish
    ended = lambda _, result: done(lambda: json.loads(finish(result).to_string()))
    view.call_async_javascript_function(body, -1, None, None, None, None, ended)


def screenshot(done, path, is_whole):
    region = WebKit2.SnapshotRegion.FULL_DOCUMENT if is_whole else WebKit2.SnapshotRegion.VISIBLE
    ended = lambda _, result: done(lambda: view.get_snapshot_finish(result).write_to_png(path))
    view.get_snapshot(region, WebKit2.SnapshotOptions.NONE, None, ended)


def add_script(source):
    frames, time = WebKit2.UserContentInjectedFrames, WebKit2.UserScriptInjectionTime
    content.add_script(WebKit2.UserScript(source, frames.TOP_FRAME, time.START, None, None))


def locate(position):
    options["geolocation"] = position
    if position:
        known = WebKit2.GeolocationPosition(position["latitude"], position["longitude"], 5)
        context.get_geolocation_manager().update_position(known)
    return True


def permit(_, request):
    is_location = isinstance(request, WebKit2.GeolocationPermissionRequest)
    request.allow() if is_location and options.get("geolocation") else request.deny()
    return True


def print_to_file(_, operation):
    settings = Gtk.PrintSettings()
    settings.set_printer("Print to File")
    settings.set("output-file-format", "pdf")
    settings.set("output-uri", f"file://{options['prints']}/{next(print_numbers)}.pdf")
    operation.set_print_settings(settings)
    operation.print_()
    return True


def hold_file_dialog(_, dialog):
    file_dialogs.append(dialog)
    send(event="file-dialog")
    return True


def save(_, download):
    def place(_, name):
        download.set_allow_overwrite(True)
        download.set_destination(GLib.filename_to_uri(f"{folder}/download"))
        return True

    download.connect("decide-destination", place)
    download.connect("finished", lambda _: send(event="download", value=f"{folder}/download"))


def agree(_, dialog):
    if dialog.get_dialog_type() != WebKit2.ScriptDialogType.ALERT:
        dialog.confirm_set_confirmed(True)
    return True


def run(number, name, values):
    def done(finish):
        try:
            send(id=number, value=finish())
        except Exception as error:
            send(id=number, error=str(error))

    if name in SLOW_COMMANDS:
        SLOW_COMMANDS[name](done, *values)
    else:
        done(lambda: COMMANDS[name](*values))


def read_commands():
    for line in sys.stdin:
        GLib.idle_add(run, *json.loads(line), priority=GLib.PRIORITY_DEFAULT)
    GLib.idle_add(Gtk.main_quit)


desktop = Gtk.Settings.get_default().props
desktop.gtk_enable_animations = options.get("reducedMotion") != "reduce"
desktop.gtk_application_prefer_dark_theme = options.get("colorScheme") == "dark"
folder = options["folder"]
data = WebKit2.WebsiteDataManager(base_data_directory=folder, base_cache_directory=folder)
data.set_network_proxy_settings(WebKit2.NetworkProxyMode.NO_PROXY, None)
context = WebKit2.WebContext(website_data_manager=data)
context.set_preferred_languages([options.get("locale", "en-GB")])
context.connect("download-started", save)
context.get_geolocation_manager().connect("start", lambda _: locate(options.get("geolocation")))

view = WebKit2.WebView(web_context=context)
view.get_settings().set_default_font_size(options["fontPx"])
view.get_settings().set_enable_write_console_messages_to_stdout(True)
view.get_settings().set_hardware_acceleration_policy(WebKit2.HardwareAccelerationPolicy.NEVER)
view.connect("load-changed", lambda _, step: send(event=f"load-{step.value_nick}"))
view.connect("load-failed", lambda _, step, url, why: send(event="load-failed", value=why.message))
view.connect("resource-load-started", lambda _, it, __: send(event="fetch", value=it.get_uri()))
view.connect("web-process-terminated", lambda *_: Gtk.main_quit())
view.connect("permission-request", permit)
view.connect("script-dialog", agree)
view.connect("run-file-chooser", hold_file_dialog)
view.connect("create", lambda _, link: send(event="page", value=link.get_request().get_uri()))
if options.get("prints"):
    view.connect("print", print_to_file)
content = view.get_user_content_manager()
content.register_script_message_handler("input")
content.connect("script-message-received", lambda *_: send(event="input"))

window = Gtk.Window(decorated=False)
window.set_default_size(options["viewport"]["width"], options["viewport"]["height"])
window.add(view)
window.show_all()
window.get_window().focus(0)
view.grab_focus()

SLOW_COMMANDS = {"evaluate": evaluate, "screenshot": screenshot}
COMMANDS = {
    "add_script": add_script,
    "choose_file": lambda path: file_dialogs.pop().select_files([path]),
    "goto": view.load_uri,
    "locate": locate,
    "reload": view.reload,
    "resize": window.resize,
    "url": view.get_uri,
}
threading.Thread(target=read_commands, daemon=True).start()
Gtk.main()
