import Web

/// The inputs of the forms that upload and import a list of people.
enum UploadInputs {
    struct Loading: Inputs {
        /// Whoever is not in the list has left.
        let isComplete = Input.confirmation("complete")
        /// Pupils under other numbers than before are the same people.
        let renumbers = Input.confirmation("renumber")
        /// Confirms the parents whose rows identify the child only by a doubtful number.
        let trustsNumbers = Input.confirmation("trust-numbers")
        /// How many pupils leave, where they are many.
        let leaving = Input.whole(
            "leaving", .tr("More than a quarter of the school would leave. Write how many, if it is so:"), in: 0...999_999
        ).optional
    }

    static let loading = Loading()
    /// In the query: the list is of those who come with the change of year.
    static let ofNewcomers = Input.tick("newcomers")
    static let file = Input.file(
        "file", .tr("A list of pupils, parents, staff or classes"), accept: ".csv,.txt,.xlsx,.xls,.ods,.docx,.odt,.xml,.htm,.html,.zip",
        hint: .tr(
            "Excel, Word, LibreOffice or CSV, as the school has it; it may be dropped here. Nothing changes before you have seen what it would do."
        )
    ).orPasted.ifEmpty(.tr("Choose the file."))
}

extension Input<Bool> {
    /// Returns a checkbox for a risky choice, which only the exact value `yes` ticks.
    fileprivate static func confirmation(_ name: String) -> Input {
        choice(name, among: [(text: "yes", value: true, title: nil)]).or(false)
    }
}
