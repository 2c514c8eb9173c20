import ArgumentParser

/// The options that were left out of a command which replaces a whole record. None of them may change a stored value.
struct OmittedOptions {
    static let help: String = "The command refuses to run if the default of an omitted option would change a stored value."

    private var changes: [String] = []

    /// Notes an omitted flag by the spellings of its stored and its default value.
    mutating func add(stored: String, default usual: String) {
        if stored != usual { changes.append("  \(stored) keeps the stored value, \(usual) changes it") }
    }

    mutating func add(_ option: String, stored: String, default usual: String) {
        add(stored: "\(option) \(stored)", default: "\(option) \(usual)")
    }

    /// - Throws: an error that names every option whose default differs from the stored value.
    func refuseChanges() throws {
        guard !changes.isEmpty else { return }
        throw ValidationError((["nothing was changed. Give these options too:"] + changes).joined(separator: "\n"))
    }
}
