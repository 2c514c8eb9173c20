import Foundation
import Web

/// The fields of a test's title and rules.
struct QuizInputs: Inputs {
    let title = Input.line("title", .tr("What the test is called"), maximumLength: Quiz.maximumTitleLength)
    let asked = Input.whole(
        "asked", .tr("Questions for each pupil"), in: 1...QuestionList.maximumQuestions,
        hint: .tr("Empty: all of them. Otherwise each gets others.")
    ).optional
    let attempts = Input.whole("attempts", .tr("Attempts"), in: 1...10, hint: .tr("The best one counts.")).or(1)
    let minutes = Input.whole(
        "minutes", .tr("Minutes for an attempt"), in: 1...600,
        hint: .tr("Empty: as long as the test is open. A change also holds for those who are writing now.")
    ).optional
    /// The threshold of a mark in per cent, with the mark as `{row}`; empty means the default.
    let step = Input.whole("from-{row}", in: 1...100).optional
}

/// The fields of one question, with a row for each of its answers.
struct QuestionInputs: Inputs {
    private static let kinds: [(text: String, value: QuizQuestion.Kind, title: Phrase?)] = [
        ("choice", .choice, .tr("The pupil chooses among answers")), ("typed", .typed, .tr("The pupil types a word or a number")),
        ("essay", .essay, .tr("The pupil writes freely, the teacher reads it")), ("matching", .matching, .tr("The pupil matches pairs")),
    ]
    /// The choice of kind without «matching», for the form whose rows are not pairs.
    static let kindWithoutPairs = Input<QuizQuestion.Kind>.choice("kind", .tr("How it is answered"), among: Array(kinds.dropLast()))

    let kind = Input<QuizQuestion.Kind>.choice("kind", .tr("How it is answered"), among: kinds)
    let text = Input.text("text", .tr("Question"), maximumLength: QuizQuestion.maximumTextLength)
    let points = Input.whole("points", .tr("Points"), in: 1...QuizQuestion.maximumPoints).or(1)
    let option = Input.line("option-{row}", maximumLength: QuizQuestion.maximumOptionLength).optional
    /// The identifier of the stored option that a row edits.
    let optionID = Input.whole("id-{row}", in: QuizQuestion.Option.ids).optional
    /// The rows that are ticked as right answers.
    let right = Input.whole("right", in: 0...QuizQuestion.maximumOptions - 1).many
    /// The right side of a row's pair in a matching question.
    let match = Input.line("match-{row}", maximumLength: QuizQuestion.maximumOptionLength).optional
    let weight = Input.line("weight-{row}", maximumLength: 12)
        .converted(
            .tr("Write a number from −100 to 100."),
            read: { QuizQuestion.weight(written: $0) }, written: { QuizQuestion.text(ofWeight: $0) }
        ).optional
    let tolerance = Input.line("tolerance-{row}", maximumLength: 40).optional
    /// Whether choosing only some of several right answers earns partial points.
    let isPartial = Input.tick("partial")
    let pictures = Input.file(
        "pictures", .tr("Add pictures"), accept: "image/png,image/jpeg,image/gif,image/webp", hint: .tr("PNG, JPEG, GIF or WebP.")
    ).many
    let removedPictures = Input.identifier("remove-picture").many
}

/// The fields for importing many questions: pasted text, a file, or both.
struct QuestionListInputs: Inputs {
    let text = Input.text("text", .tr("Questions"), maximumLength: 1 << 20).or("")
    let file = Input.file(
        "file", .tr("Or a file"), accept: ".txt,.gift,.xml,.csv,.xlsx,.xls,.ods,.docx,.odt",
        hint: .tr("A text, GIFT, Moodle XML, or a table in Excel or Word (DOCX).")
    ).optional
}

/// The fields of the forms on an import's preview.
struct QuestionPreviewInputs: Inputs {
    /// The identifier of the import that the teacher saw; a newer one may have replaced it since.
    let list = Input.identifier("list")
    /// The title of the column to read, with the index of the ambiguous field as `{row}`.
    let column = Input.line("column-{row}", maximumLength: 1000).optional
}
