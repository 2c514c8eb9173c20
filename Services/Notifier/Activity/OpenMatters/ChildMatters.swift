import Directory
import Events
import Foundation
import Kernel
import Web

/// Lists what is open about one child for one adult. The home page and both digests ask for nothing else about the child.
struct ChildMatters: Sendable {
    /// An adult with his rights to the child.
    struct Reader: Sendable {
        let id: UUID
        let sharing: Sharing
        /// Whether he is a legal representative, who alone sends notes of absence and answers about contracts.
        let isRepresentative: Bool
        let mayWriteMessages: Bool
    }

    let child: ChildRecord
    let reader: Reader
    let standing: ChildStanding
    let modules: ConnectedModules
    let itinerary: Itinerary
    let words: Words
    /// Whether the child is missing from lessons at this moment. It changes only the wording and the order.
    var isMissing: Bool = false
    /// The next day with meals, for a page that is read at once. It changes only the wording.
    var nextDayOfMeals: Day?

    /// The open matters, the most urgent first. A pupil has only his work.
    var all: [OpenMatter] {
        guard !reader.sharing.isPupil else { return work }
        let single: [OpenMatter?] = [absence, money, pausedTopUp, pickupList, studyCertificate]
        let lists: [[OpenMatter]] = [single.compactMap(\.self), failedPeriods, termRisks, work, documents, causes.compactMap(paper)]
        return lists.joined().sorted { $0.kind < $1.kind }
    }

    /// The unsettled notices that the reader may see, oldest first.
    var causes: [Notice] {
        standing.notices.filter { reader.sharing.shows($0) && modules.tells($0) && !standing.isSettled($0) }.map(reader.sharing.told)
    }

    /// The causes that arose at the child's present school.
    var causesAtSchool: [Notice] { causes.filter { $0.schoolID == child.schoolID } }

    func matter(_ kind: OpenMatter.Kind, _ headline: String, _ detail: String?, link: Matter.Link, from notices: [Notice]) -> OpenMatter {
        OpenMatter(
            kind: kind, childID: child.id, headline: headline, detail: detail, link: link, since: notices.map(\.at).max(), notices: notices)
    }

    var diary: Matter.Link {
        Matter.Link(title: words.tr("Open the diary"), path: Routes.address("/journal/diary", query: ["child": child.id]))
    }
}
