import Directory
import Events
import Foundation
import Kernel
import Web

/// Lists the announcements and questions that wait for one reader, for the home page and both digests.
struct FamilyMatters: Sendable {
    /// What he has yet to answer, confirm or read, each with the children for whom he owes an answer.
    let announcements: [Announcement]
    /// The children whom a question may name. A stored digest names none, because an erasure would miss them.
    let namedChildren: [ChildRecord]
    /// The cards of the trips that concern his children.
    let cards: [TripCard]
    /// The children whose money he may see.
    let accounts: Set<UUID>
    /// The time zones of the announcements' schools.
    let zones: [UUID: SchoolZone]
    let words: Words

    /// Questions by their deadlines, then confirmations, then what is only to be read.
    var all: [OpenMatter] {
        let asked: [Announcement] = announcements.filter { !$0.silent.isEmpty }.waitingFirst
        return (asked + announcements.filter(\.silent.isEmpty)).flatMap(matters).sorted { $0.kind < $1.kind }
    }

    /// Returns one matter for an announcement, but one for each child for a trip.
    private func matters(of announcement: Announcement) -> [OpenMatter] {
        let own: Words = Words(catalogue: words.catalogue, language: words.language, zone: zones[announcement.schoolID] ?? words.zone)
        let question: Question? = announcement.silent.isEmpty ? nil : announcement.question
        var common: OpenMatter = OpenMatter(
            kind: question != nil ? .question : announcement.asksConfirmation ? .confirmation : .announcement,
            headline: own.title(of: announcement),
            link: Matter.Link(title: question == nil ? own.tr("Read it") : own.tr("Answer"), path: announcement.address),
            since: announcement.toldAt, due: question?.closesAt)
        let shown: [TripCard] = cards.filter { card in
            card.tripID == announcement.id && (question == nil ? card.isAnswered : announcement.silent.contains(card.childID))
        }
        if !shown.isEmpty, announcement.question?.isCancelled == true {
            common.headline = own.tr("the trip «%@» is called off", announcement.title.replacing("«", with: "„").replacing("»", with: "“"))
        }
        guard shown.isEmpty else { return shown.map { matter(common, with: $0, question: question, own) } }
        if let question {
            common.detail = own.plea(of: question, for: namedChildren.filter { announcement.silent.contains($0.id) })
        } else if announcement.asksConfirmation {
            common.detail = own.tr("the school asks you to confirm that you have read it")
        }
        return [common]
    }

    private func matter(_ common: OpenMatter, with card: TripCard, question: Question?, _ words: Words) -> OpenMatter {
        let text: TripCard.Text = card.text(words, seesMoney: accounts.contains(card.childID), mayAnswer: question != nil)
        var matter: OpenMatter = common
        matter.childID = card.childID
        matter.detail = text.detail(plea: question.map { words.tr("answer by %@", words.deadline(of: $0)) })
        matter.topUp = text.topUp.map { Matter.Link(title: words.tr("Top up"), path: $0) }
        return matter
    }
}
