import Web

/// The fields of the form that brings a list, in the words of its door.
struct ListInputs: Inputs {
    /// What the list is about, where its door asks; also a parameter of the page.
    let about: Input<String>?
    let file: Input<FormFile>

    init(_ door: ListDoor) {
        about = door.about.map { Input.line("about", .tr($0.label), maximumLength: 200).explained(.tr("Choose one.")) }
        let further = (door.reading.titles.isEmpty ? "" : ",.dat,.log") + (door.reading.unpacking == nil ? "" : ",.zip")
        let accept = ".csv,.txt,.xlsx,.xls,.ods,.xml,.htm,.html" + further
        file = Input.file("file", .tr(door.words.field), accept: accept, hint: .tr(door.words.hint)).ifEmpty(.tr("Choose the file."))
    }
}
