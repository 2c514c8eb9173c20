import Directory
import Foundation
import Kernel
import Web

/// The words for pupils who cannot order, because the day has no menu or the menu has no ration for them.
extension Places {
    /// Says why nobody has a meal to order on a day that is no day off.
    ///
    /// - Parameter rations: the address at which the reader chooses a ration; nil if she cannot.
    func nothingServed(choosingAt rations: String? = nil, _ visit: Visit) -> StateBlock {
        guard !published.isEmpty else {
            return .empty(visit.tr("No menu for this day"), visit.tr("The kitchen has not published one, or the school is closed."))
        }
        guard !unserved.isEmpty else {
            return .empty(visit.tr("No meals on this day"), visit.tr("The menu is published, but there are no pupils on this day."))
        }
        return .empty(
            visit.tr("The menu has no ration for these pupils"),
            visit.tr("The menu is published, but for other pupils. The class needs one of its rations chosen, or a new one added."),
            link: rations, linkTitle: rations == nil ? nil : visit.tr("Choose one"))
    }

    /// Names those of some classes that have no ration; nil if there are none, or if nobody has one.
    func rationWords(of classes: [ClassRecord], _ visit: Visit) -> String? {
        let names: [String] = classes.filter { classesWithoutRation.contains($0.id) }.map(\.name.text)
        return names.isEmpty || all.isEmpty ? nil : visit.tr("The menu has no ration for these classes: %@.", names.joined(separator: ", "))
    }
}
