import Directory
import Events
import Foundation
import Kernel
import Web

/// «Впереди» on the home page: days at home, unusual days, changes of class, trips and booked meetings, then the control
/// works that follow the next school day.
struct AheadView: Encodable, Sendable {
    struct Line: Encodable, Sendable {
        /// Whom it concerns; nil where that is every child.
        let names: String?
        let text: String
        /// The page of a trip or a parents' evening.
        var address: String?
    }

    let unusual: [Line]
    /// Those that «Завтра» does not show, and the trips that the family has declined.
    let outings: [Line]
    let works: [Line]
    /// Whether it stands above the children.
    let leads: Bool

    /// Nil when nothing lies ahead.
    init?(_ days: [ChildDay], places: [ComingPlace], _ words: Words) {
        let present: [ChildDay] = days.filter(\.isToday)
        // Brothers and sisters share their holidays.
        func lines(_ told: (ChildDay) -> [(day: Day, text: String)]) -> [Line] {
            let all: [(day: Day, text: String, name: String)] = present.flatMap { child in
                told(child).map { (day: $0.day, text: $0.text, name: child.name) }
            }.sorted { $0.day < $1.day }
            return all.map(\.text).withoutRepeats.map { text in
                let names: [String] = all.filter { $0.text == text }.map(\.name).withoutRepeats
                return Line(names: names.count == present.count ? nil : names.joined(separator: ", "), text: text)
            }
        }
        let unusual: [Line] = lines { child in
            let isEvening: Bool = child.zone.timeOfDay(of: child.now) >= WhatComes.evening
            let atHome: [HomeDays] = child.comes.homeDays.filter { $0.last > child.day || !isEvening }
            var all: [(day: Day, text: String)] = atHome.map { (day: $0.first, text: words.line($0)) }
            all += child.unusualDays.map { (day: $0.day, text: words.line($0)) }
            return all + places.filter { $0.childID == child.child.id }.map { (day: $0.day, text: words.line($0)) }
        }
        let works: [Line] = lines { child in
            child.works.filter { $0.day != child.nextSchoolDay }.map { day, lesson in
                let work: String = words.tr("class test: %@", words.subjectInSentence(lesson.subject))
                return (day: day, text: "\(words.format.longDate(day)) — \(work)")
            }
        }
        var addresses: [String: String] = [:]
        var named: Set<String> = []
        var isNear = false
        let outings: [Line] = lines { child in
            let own = Words(catalogue: words.catalogue, language: words.language, zone: child.zone)
            let shown: Day? = NextDayView(child, own) == nil ? nil : child.nextSchoolDay
            let declined: [TripStory.Told] = child.toldTrips(own).filter {
                $0.story.isRefused && $0.story.day <= child.day + WhatComes.reach
            }
            let stays: [(day: Day, text: String)] = declined.map { trip in
                let text: String = "\(child.name) \(trip.sentence)"
                addresses[text] = trip.story.address
                named.insert(text)
                return (day: trip.story.day, text: text)
            }
            return stays
                + child.outingsAtHome.compactMap { outing -> (day: Day, text: String)? in
                    if let shown, outing.touches(shown, in: child.zone) { return nil }
                    let day: Day = child.zone.day(of: outing.begins)
                    let text: String = own.line(outing)
                    addresses[text] = child.address(of: outing) ?? addresses[text]
                    isNear = isNear || day <= child.day + 1
                    return (day: day, text: text)
                }
        }
        guard !unusual.isEmpty || !outings.isEmpty || !works.isEmpty else { return nil }
        self.unusual = unusual
        self.works = works
        self.outings = outings.map { Line(names: named.contains($0.text) ? nil : $0.names, text: $0.text, address: addresses[$0.text]) }
        leads = !unusual.isEmpty || isNear
    }
}

extension ChildDay {
    private var isRepresentative: Bool { sharing.tellsAbsence == true }

    var outingsAtHome: [Outing] { outings(reader: sharing.parentID, isRepresentative: isRepresentative) }

    /// Nil for a reader to whom its page may be closed.
    func address(of outing: Outing) -> String? { isRepresentative ? outing.address : nil }
}
