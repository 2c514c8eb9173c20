import Events
import Foundation
import Kernel
import Web

/// Trips and complaints, whose money is part of their story.
extension MatterSorter {
    /// Returns one matter with the present sentence of each trip that was answered, charged or refunded.
    mutating func takeTrips() -> [Matter] {
        var matters: [Matter] = []
        for trip in background.trips {
            let notices: [Notice] = take { trip.story.isCharged(by: $0) || trip.story.isRefunded(by: $0) }
            guard trip.isAnsweredAnew || !notices.isEmpty else { continue }
            matters.append(
                Matter(
                    weight: .place, headline: trip.sentence, line: String(trip.sentence.trimmingPrefix("is ")).asSentence,
                    link: Matter.Link(title: words.tr("About the trip"), path: trip.story.address), notices: notices, isOfTrip: true))
        }
        return matters
    }

    /// Returns one matter for each complaint about a purchase, with the money that came back for that purchase.
    mutating func takeComplaints() -> [Matter] {
        var matters: [Matter] = []
        for answer in take({ $0.kind == .answer }) {
            guard case .complaintAnswer(let sale, _, _) = answer.facts else { continue }
            let refunds: [Notice] = take { if case .refund(_, _, sale) = $0.facts { true } else { false } }
            var one: Matter = matter(answer)
            if !refunds.isEmpty {
                one.note = words.tr("%@ went back to the account", format.money(refunds.compactMap(\.listedAmount).total))
                one.notices += refunds
            }
            matters.append(one)
        }
        return matters
    }
}
