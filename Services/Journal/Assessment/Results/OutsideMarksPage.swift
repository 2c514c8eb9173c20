import Directory
import Events
import Web

/// Says where a school keeps its marks, in place of a page that would show them.
struct OutsideMarksPage: Page {
    static let template: String = "results/outside"
    let title: String
    let section: String = ""
    let sentence: String
    /// Whether a form was sent, of which nothing is stored.
    let isRefused: Bool
    let system: OutsideGradebook?
    /// The address of the marks that the pupil got at an earlier school.
    let earlier: String?

    init(_ outside: OutsideMarks, isRefused: Bool, _ visit: Visit) {
        title = visit.tr("Marks are kept in another system")
        sentence = outside.sentence(visit)
        self.isRefused = isRefused
        system = outside.school.outsideGradebook
        earlier = outside.earlier
    }
}
