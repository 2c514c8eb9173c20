import Web

/// What a test is called, and how it is taken.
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
}

/// One question with its answers, a row for each.
struct QuestionInputs: Inputs {
    let kind = Input<QuizQuestion.Kind>.choice(
        "kind", .tr("How it is answered"),
        among: [
            ("choice", .choice, .tr("The pupil chooses among answers")), ("typed", .typed, .tr("The pupil types a word or a number")),
            ("essay", .essay, .tr("The pupil writes freely, the teacher reads it")),
        ])
    let text = Input.text("text", .tr("Question"), maximumLength: QuizQuestion.maximumTextLength)
    let points = Input.whole("points", .tr("Points"), in: 1...QuizQuestion.maximumPoints).or(1)
    let option = Input.line("option-{row}", maximumLength: QuizQuestion.maximumOptionLength).optional
    /// Which stored option a row shows.
    let optionID = Input.whole("id-{row}", in: QuizQuestion.Option.ids).optional
    /// The rows that are ticked.
    let right = Input.whole("right", in: 0...QuizQuestion.maximumOptions - 1).many
}

/// Many questions at once: pasted, in a file, or both.
struct QuestionListInputs: Inputs {
    let text = Input.text("text", .tr("Questions"), maximumLength: 1 << 20).or("")
    let file = Input.file("file", .tr("Or a file"), accept: ".txt,.gift,.csv,.xlsx,.xls,.ods").optional
}
