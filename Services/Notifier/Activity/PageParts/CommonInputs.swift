import Kernel
import Web

// Inputs that several forms and pages of Notifier have.

extension Input<Bool> {
    /// `?done=1`: the page is shown after its form was saved.
    static var done: Input { tick("done", value: "1") }

    /// A box that is ticked by being sent, whatever its value; it is read with `FormReader.has(_:)`.
    static func box(_ name: String, value: String = "yes") -> Input {
        choice(name, among: [(text: value, value: true, title: nil)]).or(false)
    }
}

extension Input<[FormFile]> {
    /// The files that go with a message or an appeal.
    static var attachments: Input { Input<FormFile>.file("files", .tr("Files"), hint: .tr("Up to 10 MB each.")).many }
}

extension Input<TimeOfDay> {
    /// A full hour of the day, sent as its number.
    static func hour(_ name: String, _ label: Phrase? = nil) -> Input {
        Input<Int>.whole(name, label, in: 0...23)
            .converted(.tr("Choose one."), read: { TimeOfDay(hour: $0, minute: 0) }, written: { $0.hour })
    }
}

extension Input<String> {
    /// What a list is searched for.
    static func search(_ label: Phrase) -> Input { line("words", label, maximumLength: 200).assisted(type: "search").or("") }
}

/// The search above a list.
struct Search: Sendable {
    /// The text to search for. One that is too long still filters the list, and the field shows the error.
    let words: String
    let field: Field

    init(_ input: Input<String>, for visit: Visit) {
        var errors = FieldErrors()
        let read = visit.queryReader.read(input, noting: &errors)
        let form = FormRenderer(for: visit, typed: visit.queryReader.form, errors: errors)
        words = read ?? form.text(input)
        field = form.field(input)
    }
}
