public import Postgres
public import Web

extension ImportedFile {
    /// Stores the answers that a form gives, and returns whether the form may load the file.
    ///
    /// The button that loads stands in one form with the questions. It loads only the reading that its preview showed.
    /// A form with neither answers nor that button loads by the stored answers.
    ///
    /// - Parameter asking: returns the questions of an upload by its answers.
    /// - Throws: `FieldErrors` for a question without a choice, and under `form` when the button meets another reading.
    public func takeAnswers(_ visit: Visit, _ database: Database, asking: (Self) async throws -> [ListQuestion]) async throws -> Bool {
        let reader: FormReader = try await visit.formReader()
        let isLoading: Bool = reader.has(ListQuestion.take)
        guard isLoading || !reader.rows(of: ListQuestion.answers).isEmpty else { return true }
        guard outcome == nil else { return false }
        let questions: [ListQuestion] = try await asking(self)
        let given: [String: String] = try ListQuestion.read(questions, from: reader)
        let changed: [String: String] = given.filter { $0.value != answers[$0.key] ?? "" }
        var answered: Self = self
        answered.answers.merge(changed) { $1 }
        if !changed.isEmpty { try await database.transaction { try keep(answers: changed, in: $0) } }
        var errors: FieldErrors = FieldErrors()
        if given.values.contains("") {
            // Another answer may have made an empty question needless.
            let remaining: [ListQuestion] = changed.isEmpty ? questions : try await asking(answered)
            for question in remaining where given[question.key] == "" { errors[question.input] = visit.tr("Choose one.") }
        }
        let isReadOtherwise: Bool = questions.contains { question in given[question.key].map { $0 != question.value } ?? false }
        if isLoading, isReadOtherwise || reader[ListQuestion.take] != ListQuestion.digest(of: questions) {
            errors["form"] = visit.tr("Nothing is loaded yet: an answer has changed, and the file was read again. Check the result.")
        }
        try errors.throwIfAny()
        return isLoading
    }
}
