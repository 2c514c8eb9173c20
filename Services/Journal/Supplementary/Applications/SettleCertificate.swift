import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A family activates a child's certificate, or changes what it has settled.
struct SettleCertificate {
    struct Fields: Inputs {
        let child = GivenChild.inputs
        let presence = Input.choice("presence", of: PresenceCheck.allCases).explained(.tr("Choose one of the three."))
        /// Empty keeps the present one.
        let word = Input.line("word", .tr("Code word"), maximumLength: CodeWord.length.upperBound)
            .checked(SettleCertificate.wordLength) { word, _ in CodeWord.length.contains(word.count) }
            .explained(SettleCertificate.wordLength).or("")
    }

    static let inputs = Fields()
    private static let wordLength = Phrase.tr("From %@ to %@ characters.", CodeWord.length.lowerBound, CodeWord.length.upperBound)

    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        let known = try await database.read { try ChildCertificate.of([child], in: $0)[child] }
        var errors = FieldErrors()
        let (presence, typedWord) = (reader.read(inputs.presence, noting: &errors), reader.read(inputs.word, noting: &errors))
        if typedWord == "", presence == .codeWord, known?.codeWordHash == nil { errors[inputs.word] = Self.wordLength.text(for: visit) }
        let own = try GivenChild(reader, besides: errors)
        guard let check = presence, let word = typedWord else { throw Problem.badRequest }
        let hash = try await word.isEmpty ? known?.codeWordHash : CodeWord.hash(word)
        try await database.execute(
            """
            insert into child_certificate (person_id, number, full_name, born_on, presence, code_word_hash, set_by, set_at)
            values (\(child), \(own.certificate), \(own.fullName), \(own.born), \(check.rawValue), \(hash),
                \(visit.viewer.personID), \(visit.now))
            on conflict (person_id) do update set number = excluded.number, full_name = excluded.full_name, born_on = excluded.born_on,
                presence = excluded.presence, code_word_hash = excluded.code_word_hash, set_by = excluded.set_by,
                set_at = excluded.set_at
            """)
        return .seeOther(Routes.address("/journal/children/{child}/certificate", child, query: ["done": "activated"]))
    }
}
