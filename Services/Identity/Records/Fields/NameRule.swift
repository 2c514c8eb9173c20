import Kernel

/// What may be stored as a person's name, whether it comes by a form, a list or a command.
enum NameRule {
    /// The maximum length of each part of a name: surname, given name, patronymic.
    static let maximumLength = 80

    enum Fault: CaseIterable {
        case tooLong, signs

        /// English; the catalogue has the Russian.
        var text: String {
            switch self {
            case .tooLong: "Use at most 80 characters."
            case .signs: "A name cannot begin with a hyphen or contain = + @ < > ; | or control characters."
            }
        }
    }

    /// Returns why a part of a name is invalid, or nil.
    ///
    /// Dashes alone are valid: lists write them for a missing patronymic.
    static func fault(of part: String) -> Fault? {
        guard part.count <= maximumLength else { return .tooLong }
        let bytes = part.utf8
        let beginsWithHyphen = bytes.first == UInt8(ascii: "-") && bytes.contains { $0 != UInt8(ascii: "-") }
        return beginsWithHyphen || bytes.contains { $0 < 0x20 || $0 < 0x80 && "=+@<>;|\u{7f}".utf8.contains($0) } ? .signs : nil
    }

    static func fault(of name: PersonName) -> Fault? {
        fault(of: name.surname) ?? fault(of: name.given) ?? fault(of: name.patronymic ?? "")
    }

    /// Returns the validation errors, by form field, of the name that users enter for themselves.
    static func errors(ofOwn name: PersonName) -> [String: FieldMessage] {
        let parts = ["surname": name.surname, "given": name.given, "patronymic": name.patronymic ?? ""]
        var errors = parts.compactMapValues { fault(of: $0).map { FieldMessage($0.text) } }
        if name.surname.isEmpty { errors["surname"] = FieldMessage("Your surname is missing.") }
        if name.given.isEmpty { errors["given"] = FieldMessage("Your name is missing.") }
        return errors
    }
}

extension PersonName {
    /// The name without a dash that stands for «no patronymic».
    var withoutDash: PersonName {
        patronymic?.allSatisfy { "-–—".contains($0) } == true ? PersonName(surname: surname, given: given) : self
    }
}
