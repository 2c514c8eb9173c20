public import Web

extension Visit {
    /// Returns the heading that says what loading a list has done.
    public func titleOfLoadedList(isNews: Bool, hasRefusals: Bool) -> String {
        switch (isNews, hasRefusals) {
        case (true, false): tr("The list is loaded")
        case (true, true): tr("The list is loaded in part")
        case (false, true): tr("Nothing is loaded")
        case (false, false): tr("The list has changed nothing")
        }
    }
}
