import Web

/// The fields of the form that uploads a list, labelled with the texts of its ``ListDoor``.
struct ListInputs: Inputs {
    /// The option chosen with the file, where the endpoint has one; also a query parameter of the page.
    let about: Input<String>?
    let file: Input<FormFile>

    init(_ door: ListDoor) {
        about = door.about.map { Input.line("about", .tr($0.label), maximumLength: 200).explained(.tr("Choose one.")) }
        let further = (door.reading.titles.isEmpty ? "" : ",.dat,.log") + (door.reading.unpacking == nil ? "" : ",.zip")
        let accept = ".csv,.txt,.xlsx,.xls,.ods,.docx,.odt,.xml,.htm,.html" + further
        file = Input.file("file", .tr(door.words.field), accept: accept, hint: .tr(door.words.hint)).orPasted
            .ifEmpty(.tr("Choose the file."))
    }
}
