import Events
import Web

extension MissingHomework {
    func words(_ visit: Visit) -> String {
        switch self {
        case .nothingSet: visit.tr("no homework")
        case .notWritten: visit.tr("the teacher has not entered it yet")
        }
    }
}

extension Visit {
    /// Returns a lesson's homework as it was written, but what the button «Не задано» has stored in the reader's language.
    package func homework(_ text: String?) -> String? { text == HomeworkText.nothingSet ? MissingHomework.nothingSet.words(self) : text }
}
