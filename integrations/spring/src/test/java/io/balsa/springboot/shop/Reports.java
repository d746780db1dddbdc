package io.balsa.springboot.shop;

import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.stereotype.Component;

@Component
class Reports {
    private volatile Context leadership = () -> false;

    @EventListener
    void onGranted(OnGrantedEvent event) {
        leadership = event.getContext();
    }

    boolean isLeading() {
        return leadership.isLeader();
    }
}
