extension GradebookPage {
    /// What a field said when the page was made, sent along with it.
    struct Before: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    /// A field in which somebody else has written since the page was opened.
    struct Disagreement: Encodable, Sendable, Equatable {
        /// Whose cell, or which field.
        let title: String
        let choice: String
        let theirs: String
        let mine: String
        /// Who wrote it and when; nil where that is not known.
        let by: String?
    }
}
