import Directory
import Foundation
import Kernel
import Web

/// Work that is to be handed in, for the pupil and for the readers of his diary.
extension ChildMatters {
    var work: [OpenMatter] { reader.sharing.diary && modules.has(.gradebook) && !child.hasLeft ? returnedWork + dueWork : [] }

    private var returnedWork: [OpenMatter] {
        causes.compactMap { notice in
            guard let work = notice.returnedWork else { return nil }
            let link: Matter.Link = Matter.Link(title: words.tr("Open the work"), path: work.path(of: child.id))
            let detail: String = words.tr("it is to be corrected and handed in again")
            return matter(.returnedWork, words.headline(returned: work), detail, link: link, from: [notice])
        }
    }

    /// A matter for each task, or one that leads to the earliest of more than two, as on a remote day.
    private var dueWork: [OpenMatter] {
        let all: [AssignedWork] = standing.dueWork
        func link(_ work: AssignedWork) -> Matter.Link { Matter.Link(title: words.tr("Hand in"), path: work.path(of: child.id)) }
        if all.count > 2 {
            let headline: String = words.trn(all.count, "%d work to hand in", "%d works to hand in")
            let subjects: String = all.map { words.subjectInSentence($0.subject) }.withoutRepeats.joined(separator: ", ")
            var open: OpenMatter = matter(.dueWork, headline, subjects, link: link(all[0]), from: [])
            open.isPressing = all.contains { $0.due == standing.day }
            return [open]
        }
        return all.map { work in
            let detail: String? = work.due.map { day in
                let date: String = words.format.date(day)
                return day < standing.day ? words.tr("it was due on %@", date) : words.tr("it is due on %@", date)
            }
            var open: OpenMatter = matter(
                .dueWork, words.tr("work to hand in (%@)", words.subjectInSentence(work.subject)), detail, link: link(work), from: [])
            open.isPressing = work.due == standing.day
            return open
        }
    }
}
