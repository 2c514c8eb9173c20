import Directory
import Events
import Foundation
import Kernel
import Web

/// Contracts, documents, books and the school office's news.
extension ChildMatters {
    /// The newest warning of each category of free meals whose document ends while the child is still at the school.
    var documents: [OpenMatter] {
        var categories: Set<String> = []
        return causesAtSchool.reversed().compactMap { notice in
            guard case .documentEnds(let category, let lastDay) = notice.facts, itinerary.isAtSchool(of: child, on: lastDay + 1),
                categories.insert(category).inserted
            else { return nil }
            let title: String = reader.sharing.benefitGrounds == true ? "«\(category)», " : ""
            let detail: String = title + words.tr("until %@: bring a new one to the school", words.format.date(lastDay))
            let link: Matter.Link = Matter.Link(
                title: words.tr("Whom to ask about it"), path: Routes.address("/canteen/children/{child}/menu", child.id, fragment: "ask"))
            return matter(.document, words.tr("the document for free meals is expiring"), detail, link: link, from: [notice])
        }
    }

    /// The other parent's changes, within three days, of who may collect the child.
    var pickupList: OpenMatter? {
        let changes: [Notice] = causes.filter { if case .pickupList = $0.facts { $0.day >= standing.day - 2 } else { false } }
        guard !changes.isEmpty else { return nil }
        let link: Matter.Link = Matter.Link(
            title: words.tr("Who collects the child"), path: Routes.address("/journal/children/{child}/pickup", child.id))
        let headline: String = words.subjectInSentence(words.tr("The list of who collects your child has changed"))
        return matter(.familyChange, headline, changes.suffix(2).map(line).joined(separator: ". "), link: link, from: changes)
    }

    var studyCertificate: OpenMatter? {
        let ready: [Notice] = causes.filter { $0.facts == .studyCertificateReady }
        guard reader.isRepresentative, !ready.isEmpty else { return nil }
        let link: Matter.Link = Matter.Link(title: words.tr("Certificates of study"), path: "/identity/family/study-certificates")
        let headline: String = words.tr("the certificate of study is ready")
        return matter(.studyCertificate, headline, words.tr("collect it from the secretary"), link: link, from: ready)
    }

    /// Returns the matter of a notice that is one by itself; nil for any other notice.
    func paper(_ notice: Notice) -> OpenMatter? {
        switch notice.facts {
        case .certificate(.splitWaits(let programme, let parents, let contract)) where reader.isRepresentative:
            let link: Matter.Link = Matter.Link(
                title: words.tr("Answer"), path: Routes.address("/journal/children/{child}/contracts/{contract}", child.id, contract))
            let detail: String = words.tr("«%@», you would pay %@", programme, words.format.money(parents))
            return matter(.contract, words.tr("the contract needs your approval"), detail, link: link, from: [notice])
        case .enrolment(.prolonged, let programme, let until?) where reader.isRepresentative:
            let link: Matter.Link = Matter.Link(
                title: words.tr("Open the contract"), path: Routes.address("/journal/contracts", query: ["tab": "waiting"]))
            let detail: String = words.tr("«%@», you can refuse until %@", programme, words.format.date(until))
            return matter(.contract, words.tr("the contract is being renewed"), detail, link: link, from: [notice])
        case .parentRights(let news):
            let link: Matter.Link = Matter.Link(title: words.tr("Who has access"), path: "/identity/family")
            return matter(.familyChange, words.subjectInSentence(words.headline(news)), words.detail(news), link: link, from: [notice])
        case .seatsLost:
            let link: Matter.Link =
                modules.has(.gradebook) ? diary : Matter.Link(title: words.tr("Choose a programme"), path: "/journal/programmes")
            return matter(.lostSeats, words.tr("places in clubs or courses were not kept"), line(notice), link: link, from: [notice])
        case .loanReminder(.overdue, _, _):
            let link: Matter.Link = Matter.Link(title: words.tr("Borrowed books"), path: "/access/library")
            return matter(.overdueBook, words.subjectInSentence(line(notice)), nil, link: link, from: [notice])
        default: return nil
        }
    }

    private func line(_ notice: Notice) -> String { words.line(notice, isWoman: child.gender == .female, showsMoney: false) }
}
