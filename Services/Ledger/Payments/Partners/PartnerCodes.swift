/// The result codes that a partner's contract numbers differently from its protocol, keyed by their meaning.
enum PartnerCodes {
    /// The name of the code for a payment that came before.
    static let repeated = "repeated"

    static let names = PartnerRefusal.allCases.map(\.rawValue) + [repeated]

    /// Reads `NAME=NUMBER` as an operator types it.
    /// - Throws: ``InvalidCode`` with the first entry that cannot be read.
    static func read(_ typed: [String]) throws(InvalidCode) -> [String: Int] {
        var codes: [String: Int] = [:]
        for code in typed {
            let parts = code.split(separator: "=").map(String.init)
            guard parts.count == 2, names.contains(parts[0]), let number = Int(parts[1]), number != 0 else { throw InvalidCode(text: code) }
            codes[parts[0]] = number
        }
        return codes
    }

    struct InvalidCode: Error { let text: String }
}

extension Partner {
    /// The partner's own codes, for the operator to compare with the contract;
    /// Sberbank's standard ones where they differ.
    var codesText: String? {
        guard !codes.isEmpty else { return nil }
        return "codes "
            + codes.sorted { $0.key < $1.key }.map { name, number in
                guard dialect == .sber, let usual = Self.usualCode(name), usual != number else { return "\(name)=\(number)" }
                return "\(name)=\(number) (Sberbank's annex: \(usual))"
            }.joined(separator: ", ")
    }

    private static func usualCode(_ name: String) -> Int? {
        name == PartnerCodes.repeated ? BankSpeech.repeated : PartnerRefusal(rawValue: name).map { BankSpeech.code($0) }
    }
}
